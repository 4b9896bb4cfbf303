// SPDX-License-Identifier: Apache-2.0
package io.synod.protocol;

import java.time.Duration;

import org.junit.jupiter.api.Test;

import io.synod.ProducerOptions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

final class ProducerDescriptorTest
{
    @Test
    void hasTheSameLimitsAsTheApi()
    {
        final ProducerOptions options = ProducerOptions.defaults();
        final Duration maxExpiry = Duration.ofNanos(ProducerDescriptor.MAX_EXPIRY_NS);

        assertEquals(ProducerDescriptor.MAX_START, options.withStartAfter(ProducerDescriptor.MAX_START).startAfter());
        assertThrows(IllegalArgumentException.class, () -> options.withStartAfter(ProducerDescriptor.MAX_START + 1));
        assertEquals(maxExpiry, options.withExpiry(maxExpiry).expiry());
        assertThrows(IllegalArgumentException.class, () -> options.withExpiry(maxExpiry.plusNanos(1)));
    }
}
