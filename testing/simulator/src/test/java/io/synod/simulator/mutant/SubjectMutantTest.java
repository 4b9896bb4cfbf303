// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;
import java.util.stream.LongStream;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

import io.synod.simulator.cluster.SimReport;
import io.synod.simulator.run.SubjectsRun;
import io.synod.testkit.LongForm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

/** The simulator must find each bug in conditions and filters. */
@Tag("mutants-log")
@Tag("once")
@Tag("slow")
class SubjectMutantTest
{
    private static final List<Mutant> MUTANTS = List.of(
        Mutant.of("The table omits new commands", "U1",
            "replica/Conditions.java",
            "if (subjectLength > 0)",
            "if (subjectLength > 255)"),
        Mutant.of("A table outlives its ballot", "U1",
            "replica/Conditions.java",
            "subjects != null && ballot == leader.ballot();",
            "subjects != null;")
            .and("subjects = null;", ""),
        Mutant.of("A condition that is too old passes", "U1",
            "replica/Conditions.java",
            "Rejection.of(Rejection.TOO_OLD, subjects.knownAfter());",
            "0;"),
        Mutant.of("A condition does not wait for the scan", "U1",
            "replica/Conditions.java",
            "bytesLeft > 0 ? Proposal.WINDOW_FULL :",
            "bytesLeft > 0 ? 0 :"),
        Mutant.of("The table starts at the decided log", "U1",
            "replica/Conditions.java",
            "nextSlot = leader.pipeline.proposedThrough();",
            "nextSlot = leader.pipeline.decidedThrough();")
            .and("ballot, leader.proposer.lastSequence());", "ballot, leader.log.learner.nextSequence() - 1);"),
        Mutant.of("Any command means the same subject", "U1",
            "replica/Conditions.java",
            "UNLESS_ANY_AFTER ? last : lastOfSubject",
            "UNLESS_ANY_AFTER + 1 ? last : lastOfSubject"),
        Mutant.of("A command loses to what its writer has read", "U2",
            "replica/Conditions.java",
            "winner = latest > after ?",
            "winner = latest >= after ?"),
        Mutant.of("A condition beyond the end passes", "U1",
            "replica/Conditions.java",
            "if (after > last)",
            "if (after < 0)"),
        Mutant.of("A dropped generation still counts as known", "U1",
            "role/RecentSubjects.java",
            "knownAfter = newerAfter;",
            ""),
        Mutant.of("The older generation is not searched", "U1",
            "role/RecentSubjects.java",
            "sequence : older.get(hash);",
            "sequence : 0;"),
        Mutant.of("The scan replaces a later sequence", "U1",
            "role/RecentSubjects.java",
            "Math.max(known, sequence)",
            "sequence"),
        Mutant.of("A full table counts the entry as known", "U1",
            "role/RecentSubjects.java",
            "newer.size() >= capacity)\n        {\n            return false;",
            "newer.size() >= capacity)\n        {\n            return true;"),
        Mutant.of("The open batch does not count", "U1",
            "role/Proposer.java",
            "(isOpen ? commandCount : 0);",
            "0;")
            .and("}\n        number(sessionId, firstRequestId, count);\n        return lastSequence();",
                "}\n        number(sessionId, firstRequestId, count);\n" +
                "        return nextSequence - 1 + commandCount;"),
        Mutant.of("A run forgets its own commands", "U1",
            "replica/ListOffers.java",
            "conditions.onAppended(list, at, size, before + ++count);",
            "count++;"),
        Mutant.of("A retry is judged again", "I12",
            "replica/ListOffers.java",
            "if (proposer.lookUp(sessionId, firstRequestId) != 0)",
            "if (proposer.lookUp(sessionId, firstRequestId) < 0)"),
        Mutant.of("A rejection leaves a gap in the session", "I13",
            "session/SessionTable.java",
            "case EntryKind.REJECTION -> onRejection(",
            "case EntryKind.FAULTY -> onRejection("),
        Mutant.of("Acknowledgements after a rejection are dropped", "W1",
            "server/DueReplies.java",
            " || Rejection.isRejection(runs.firstSequence(0))",
            ""),
        Mutant.of("A group is sent as a batch", "U1",
            "client/RequestSender.java",
            "nextAtomic == nextToSend ? AppendRequest.ATOMIC",
            "nextAtomic == nextToSend && !window.isTagged(nextToSend) ? AppendRequest.ATOMIC"),
        Mutant.of("A batch mixes plain and tagged commands", "W1",
            "client/RequestWindow.java",
            "isTagged(next) == isTagged(requestId)",
            "true"),
        Mutant.of("A filtered position stays behind", "V2",
            "feed/FeedCursor.java",
            "isAtSkip |= !isAtMatch && isDue &&",
            "isAtSkip |= isAtMatch && !isDue &&"),
        Mutant.of("A match forgets the commands before it", "U3",
            "feed/BatchRewriter.java",
            "addSkip(commands.sequence() - next);",
            ""),
        Mutant.of("One reader gets the batch of another", "U3",
            "feed/BatchRewriter.java",
            "owner != reader || builtFrom != firstSequence",
            "owner == null || builtFrom != firstSequence"),
        Mutant.of("A filter drops the command before a stored position", "U3",
            "feed/BatchRewriter.java",
            " && fromSequence >= filter.fromSequence()",
            ""),
        Mutant.of("A prefix matches as a whole subject", "U3",
            "support/SubjectFilter.java",
            "arePrefixes[i] ? name.length <= length : name.length == length",
            "name.length <= length"));

    @Test
    void seedsFindNothingAndRepeatExactly()
    {
        final List<SimReport> reports =
            LongStream.rangeClosed(1, LongForm.count(20, 1000)).mapToObj(SubjectsRun::run).toList();

        reports.forEach(report -> assertNull(report.failure(), "seed " + report.seed()));
        assertEquals(reports.get(0), SubjectsRun.run(1));
    }

    @TestFactory
    List<DynamicTest> killsEveryMutant()
    {
        return MutantSuite.of(getClass(), MutantGroup.of(SubjectsRun.class, MUTANTS, 500).median(50));
    }
}
