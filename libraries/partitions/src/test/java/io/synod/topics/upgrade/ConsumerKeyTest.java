// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.upgrade;

import org.junit.jupiter.api.Test;

import io.synod.topics.format.GroupKeys;

import static org.junit.jupiter.api.Assertions.assertEquals;

final class ConsumerKeyTest
{
    @Test
    void aConsumerAnnouncesItselfAsThePreviousReleaseExpects()
    {
        assertEquals("live/g/consumers/7+", new GroupKeys("g").consumer(7));
    }
}
