// SPDX-License-Identifier: Apache-2.0
package io.synod.process;

import org.junit.jupiter.api.Test;

import io.synod.member.metrics.Alarms;
import io.synod.transport.client.AlarmKind;

import static org.junit.jupiter.api.Assertions.assertEquals;

class RefusalReasonTest
{
    private static final String FULL = "its disk is full. Free some space, and it resumes automatically";

    @Test
    void tooFewDescriptorsAreNoFullDisk()
    {
        final Alarms alarms = new Alarms(System::nanoTime);
        assertEquals(FULL, NodeLog.reasonToRefuse(alarms));
        alarms.raise(AlarmKind.FEW_DESCRIPTORS, "Too many open files");
        assertEquals(
            "it has no file descriptor for the next journal segment", NodeLog.reasonToRefuse(alarms));
        alarms.raise(AlarmKind.DISK_FULL, "No space left on device");
        assertEquals(FULL, NodeLog.reasonToRefuse(alarms));
    }
}
