// SPDX-License-Identifier: Apache-2.0
package io.synod.diagnosis;

import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.Test;

import io.synod.transport.client.LogStatus;
import io.synod.transport.client.SnapshotOutcome;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What the doctor and the status make of what a member says of its log. */
final class LogDiagnosisTest
{
    private static final long MIB = 1 << 20;

    private static LogStatus log(
        final long freeBytes, final long growth, final int missedSnapshots, final SnapshotOutcome outcome)
    {
        return new LogStatus(1001, 7, 2000, 300_000, 64 * MIB, MIB, freeBytes, growth, missedSnapshots, outcome);
    }

    private static List<Symptom> look(final LogStatus log)
    {
        final List<Symptom> symptoms = new ArrayList<>();
        LogDiagnosis.diagnose("member 0", log, symptoms);
        return symptoms;
    }

    @Test
    void warnsTwelveHoursBeforeTheDiskIsFull()
    {
        final long growth = MIB;
        assertEquals(List.of(), look(null));
        assertEquals(List.of(), look(log(LogDiagnosis.SOON_SECONDS * growth, growth, 0, SnapshotOutcome.WRITTEN)));
        assertEquals(List.of(), look(log(0, 0, 0, SnapshotOutcome.WRITTEN)));
        assertEquals(List.of(), look(log(0, LogStatus.UNKNOWN, 0, SnapshotOutcome.WRITTEN)));

        final List<Symptom> symptoms = look(log(3 * 3600 * growth, growth, 0, SnapshotOutcome.WRITTEN));
        assertEquals(1, symptoms.size());
        assertEquals("the disk of member 0 will be full in 3 h", symptoms.get(0).found());
        assertTrue(symptoms.get(0).means().startsWith("10.5 GiB are free, and its log grows by 1.0 MiB per second"));
        assertTrue(symptoms.get(0).remedy().contains("set retention.bytes or implement snapshots"));
    }

    @Test
    void warnsWhenNoSnapshotSucceeds()
    {
        assertEquals(List.of(), look(log(MIB, 0, 2, SnapshotOutcome.FAILED)));
        final Symptom failed = look(log(MIB, 0, 3, SnapshotOutcome.FAILED)).get(0);
        assertEquals("member 0 takes no snapshots: 3 were due since the last one succeeded", failed.found());
        assertTrue(failed.remedy().startsWith("the last snapshot failed"), failed.remedy());
        assertTrue(look(log(MIB, 0, 3, SnapshotOutcome.DISK_FULL)).get(0).remedy().startsWith("its disk has no space"));
        assertTrue(look(log(MIB, 0, 3, SnapshotOutcome.UNSUPPORTED)).get(0).remedy().contains("implement snapshot"));
        assertTrue(look(log(MIB, 0, 3, SnapshotOutcome.UNDER_WAY)).get(0).remedy().contains("snapshotInterval"));
    }
}
