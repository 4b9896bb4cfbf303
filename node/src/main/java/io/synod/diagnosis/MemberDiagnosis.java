// SPDX-License-Identifier: Apache-2.0
package io.synod.diagnosis;

import java.util.List;

import io.synod.transport.client.Alarm;
import io.synod.transport.client.AlarmKind;
import io.synod.transport.client.MemberStatus;

/**
 * Diagnoses one member from its answers to two consecutive status requests.
 *
 * @param who           names the member in the findings.
 * @param before        its first status; null if it did not answer then.
 * @param decidedBefore the highest decided sequence of any member at the first answer.
 */
record MemberDiagnosis(String who, MemberStatus before, MemberStatus now, long decidedBefore, List<Symptom> symptoms)
{
    void diagnose()
    {
        final long lag = decidedBefore - now.decidedSequence;
        for (final Alarm alarm : now.alarms)
        {
            final boolean isReportedElsewhere = alarm.kind() == AlarmKind.UNKNOWN_SECRET ||
                alarm.kind() == AlarmKind.LOW_ROOM && StatusFormat.isDiskFull(now);
            if (alarm.kind() != AlarmKind.ERRORS && !isReportedElsewhere)
            {
                final String blocker = alarm.kind() == AlarmKind.DISK_FULL ? truncationBlocker() : "";
                symptoms.add(symptom(who, new Alarm(alarm.kind(), alarm.ageMs(), alarm.cause() + blocker), lag));
            }
        }
        // The consequences of a reported disk problem are not separate findings.
        final boolean isDiskToBlame = now.alarms.stream()
            .anyMatch(alarm -> alarm.kind() == AlarmKind.DISK_FULL || alarm.kind() == AlarmKind.DISK_STALLED);
        if (!isDiskToBlame)
        {
            checkDisk();
            checkLag(lag);
        }
        checkDamage();
        if (!isDiskToBlame)
        {
            checkHole();
        }
        LogDiagnosis.diagnose(who, now.log, symptoms);
        LogDiagnosis.checkNamedLogs(who, now, symptoms);
        if (before != null && now.refusedFrames > before.refusedFrames)
        {
            symptoms.add(new Symptom(
                who + " rejects frames: " + (now.refusedFrames - before.refusedFrames) + " during this check",
                "they are damaged, or come from an incompatible release, another cluster, or a member whose data " +
                    "directory was replaced",
                "compare the release, --cluster-name, --members and namedLogs on all members"));
        }
    }

    static Symptom symptom(final String who, final Alarm alarm, final long lag)
    {
        final String brief = who + " " + alarm.kind().found() + ", for " + StatusFormat.duration(alarm.ageMs() / 1000) +
            " now" + (lag > 0 ? ", and is behind by " + StatusFormat.number(lag) + " commands" : "");
        final String found = brief + ": " + alarm.cause();
        final boolean mayQuoteState =
            alarm.kind() == AlarmKind.SNAPSHOT_UNRESTORABLE || alarm.kind() == AlarmKind.MIGRATION_FAILS;
        return new Symptom(found, alarm.kind().meaning(), alarm.kind().remedy(), mayQuoteState ? brief : found);
    }

    /** Why the log is not truncated: the text of a {@link AlarmKind#LOW_ROOM} alarm from its first semicolon on. */
    private String truncationBlocker()
    {
        return now.alarms.stream()
            .filter(alarm -> alarm.kind() == AlarmKind.LOW_ROOM && alarm.cause().contains("; "))
            .map(alarm -> alarm.cause().substring(alarm.cause().indexOf("; ")))
            .findFirst().orElse("");
    }

    private void checkDisk()
    {
        final boolean hasStalled = before != null && now.durablePosition == before.durablePosition &&
            before.durablePosition < before.tailPosition;
        if (hasStalled)
        {
            symptoms.add(new Symptom(
                "the disk of " + who + " is stalled: " + StatusFormat.bytes(now.tailPosition - now.durablePosition) +
                    " are written but not synced",
                "it acknowledges nothing until the disk responds; a leader steps down after timing.diskStallLimit",
                "check the disk for errors, and for load from other processes"));
        }
        if (now.isJournalFull)
        {
            symptoms.add(new Symptom(
                who + " has no free space in its journal",
                "entries are rejected, and clients wait, until the next journal segment is created",
                "free space on the disk of its data directory; if there is enough, the disk is too slow for the load"));
        }
    }

    /**
     * Reports a member that lags. By its second answer, a healthy member knows everything that was decided at the time
     * of the first answers.
     */
    private void checkLag(final long lag)
    {
        if (lag <= 0)
        {
            return;
        }
        final long moved = before == null ? 0 : now.decidedSequence - before.decidedSequence;
        symptoms.add(new Symptom(
            who + " is behind by " + StatusFormat.number(lag) + " commands, and " +
                (moved > 0 ? "has caught up by " + StatusFormat.number(moved) + " during this check" : "is making no " +
                "progress"),
            "it is slower than the others, or has just started; its subscribers receive commands late, but the other " +
                "members do not wait for it",
            moved > 0 ? "run this again later: it is catching up" :
                "check its network links, its disk and its CPU"));
    }

    private void checkDamage()
    {
        if (now.faultySlots > 0)
        {
            symptoms.add(new Symptom(
                who + " has " + now.faultySlots + " damaged slots in its journal",
                "it fetches them from other members; until then it cannot vote on these slots",
                "'synod journal verify DIR/journal' lists them; if the damage recurs, the disk is failing"));
        }
    }

    private void checkHole()
    {
        if (now.hasHole && before != null && before.hasHole && now.decidedThrough == before.decidedThrough)
        {
            symptoms.add(new Symptom(
                who + " has a gap in its log that is not being filled",
                "it cannot apply anything after slot " + now.decidedThrough + " until another member sends the " +
                    "missing slots",
                "a member that has these slots must be running and reachable: check the links, then the other " +
                    "members"));
        }
    }
}
