// SPDX-License-Identifier: Apache-2.0
package io.synod.diagnosis;

import java.util.List;

import io.synod.transport.client.Alarm;
import io.synod.transport.client.AlarmKind;
import io.synod.transport.client.MemberStatus;

/** Finds what is wrong with one member from its own answers. */
final class MemberDiagnosis
{
    private final String who;
    private final MemberStatus now;
    private final MemberStatus before;
    private final long decidedBefore;
    private final List<Symptom> symptoms;

    /**
     * Compares two answers of a member.
     *
     * @param answer        its later answer, with a status.
     * @param before        its first status; null if it did not answer then.
     * @param decidedBefore greatest decided sequence that any member had at the first answer.
     */
    MemberDiagnosis(
        final MemberAnswer answer, final MemberStatus before, final long decidedBefore, final List<Symptom> symptoms)
    {
        who = "member " + answer.address().memberId();
        now = answer.status();
        this.before = before;
        this.decidedBefore = decidedBefore;
        this.symptoms = symptoms;
    }

    void look()
    {
        final long lag = decidedBefore - now.decidedSequence;
        for (final Alarm alarm : now.alarms)
        {
            final boolean isSaidByAnother = alarm.kind() == AlarmKind.UNKNOWN_SECRET ||
                alarm.kind() == AlarmKind.LOW_ROOM && StatusWords.isDiskFull(now);
            if (alarm.kind() != AlarmKind.ERRORS && !isSaidByAnother)
            {
                final String hold = alarm.kind() == AlarmKind.DISK_FULL ? logHold() : "";
                symptoms.add(symptom(who, new Alarm(alarm.kind(), alarm.ageMs(), alarm.cause() + hold), lag));
            }
        }
        final boolean isDiskToBlame = isDiskToBlame();
        if (!isDiskToBlame)
        {
            lookAtDisk();
            lookAtLag(lag);
        }
        lookAtDamage();
        if (!isDiskToBlame)
        {
            lookAtHole();
        }
        LogDiagnosis.look(who, now.log, symptoms);
        if (before != null && now.refusedFrames > before.refusedFrames)
        {
            symptoms.add(new Symptom(
                who + " refuses frames: " + (now.refusedFrames - before.refusedFrames) + " between two looks",
                "they come from another version, from a cluster with another name, or from a " +
                    "member whose directory is not the one that the others have met; or datagrams arrive damaged",
                "compare version, --cluster-name and --members of all"));
        }
    }

    static Symptom symptom(final String who, final Alarm alarm, final long lag)
    {
        return new Symptom(
            who + " " + alarm.kind().found() + ", for " + StatusWords.duration(alarm.ageMs() / 1000) + " now" +
                (lag > 0 ? ", and is behind by " + StatusWords.number(lag) + " commands" : "") + ": " + alarm.cause(),
            alarm.kind().meaning(),
            alarm.kind().remedy());
    }

    /** Why nothing of the log is removed: {@link AlarmKind#LOW_ROOM} has it behind its first semicolon. */
    private String logHold()
    {
        return now.alarms.stream()
            .filter(alarm -> alarm.kind() == AlarmKind.LOW_ROOM && alarm.cause().contains("; "))
            .map(alarm -> alarm.cause().substring(alarm.cause().indexOf("; ")))
            .findFirst().orElse("");
    }

    /** Whether the member has said itself why it stores nothing: what follows from that is no finding of its own. */
    private boolean isDiskToBlame()
    {
        return now.alarms.stream().anyMatch(
            alarm -> alarm.kind() == AlarmKind.DISK_FULL || alarm.kind() == AlarmKind.DISK_STALLED);
    }

    private void lookAtDisk()
    {
        final boolean hasStood = before != null && now.durablePosition == before.durablePosition &&
            before.durablePosition < before.tailPosition;
        if (hasStood)
        {
            symptoms.add(new Symptom(
                "the disk of " + who + " stands still: " + StatusWords.bytes(now.tailPosition - now.durablePosition) +
                    " are written and not forced",
                "it accepts nothing until the disk goes on; a leader steps down after timing.diskStallLimit",
                "look at the machine's disk: its errors, its load, what else uses it"));
        }
        if (now.isJournalFull)
        {
            symptoms.add(new Symptom(
                who + " has no room in its journal",
                "entries are refused, and clients wait, until the next file is made",
                "free disk space where its --dir is; if there is some, the disk is too slow for what is appended"));
        }
    }

    /** A healthy member knows by now what was decided at the first answer. */
    private void lookAtLag(final long lag)
    {
        if (lag <= 0)
        {
            return;
        }
        final long moved = before == null ? 0 : now.decidedSequence - before.decidedSequence;
        symptoms.add(new Symptom(
            who + " is behind by " + StatusWords.number(lag) + " commands, and " +
                (moved > 0 ? "has learnt " + StatusWords.number(moved) + " between two looks" : "does not move"),
            "it is slower than the others, or has just started; clients that read from it get commands late; the " +
                "others do not wait for it",
            moved > 0 ? "ask again: it is catching up" :
                "look at its links below or above, at its disk and its processor"));
    }

    private void lookAtDamage()
    {
        if (now.faultySlots > 0)
        {
            symptoms.add(new Symptom(
                who + " has " + now.faultySlots + " damaged slots in its journal",
                "it fetches them from others; until then it does not count for them in a quorum",
                "'synod journal verify DIR/journal' names them; if they come again, the disk is failing"));
        }
    }

    private void lookAtHole()
    {
        if (now.hasHole && before != null && before.hasHole && now.decidedThrough == before.decidedThrough)
        {
            symptoms.add(new Symptom(
                who + " lacks slots before those that it has, and gets none",
                "it cannot apply what comes after slot " + now.decidedThrough + " until others send what is missing",
                "one that has these slots must run and be reached: look at its links, then at the others"));
        }
    }
}
