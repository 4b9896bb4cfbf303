// SPDX-License-Identifier: Apache-2.0
package io.synod.logs;

import java.nio.channels.ClosedChannelException;

import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class StoppedReplicaTest
{
    @Test
    void namesAFaultThatHasNoMessage()
    {
        final Throwable fault = new ClosedChannelException();

        assertTrue(StoppedReplica.report("orders", fault, false).getMessage().endsWith(fault.toString()));
        assertEquals(fault.toString(), StoppedReplica.cause(fault, false));
    }
}
