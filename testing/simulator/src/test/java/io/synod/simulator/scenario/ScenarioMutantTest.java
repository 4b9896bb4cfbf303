// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.scenario;

import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Each story is there for a rule. Without the rule it ends otherwise, and shows what goes wrong: a mistake that a story
 * does not notice would make the story worth nothing.
 */
@Tag("mutants-core")
@Tag("once")
@Tag("slow")
final class ScenarioMutantTest
{
    private static final String GIVE_WAY = "commands-that-no-quorum-can-store-give-way-to-a-change";
    private static final Patch HOLE_BY_PRESENCE = Patch.of("role/Learner.java",
        "decidedThrough + 1 < acceptor.chainFrom())",
        "decidedThrough + 1 < acceptor.chainFrom() && !journal.read(decidedThrough + 1, scratch))");
    private static final Patch ACCEPT_KEEPS_PROMISE = Patch.of("role/Acceptor.java",
        "promisedBallot = Math.max(promisedBallot, ballot);\n        if (ballot == chainBallot)",
        "if (ballot == chainBallot)");
    private static final Patch PREPARE_KEEPS_ROLE = Patch.of("replica/PeerInputs.java",
        "memberRole.onHigherBallot(ballot);\n            follower.onPrepare", "follower.onPrepare");

    /**
     * A story that notices a mistake in the core. The broken rule is given by its name in the specification or its
     * number in the history of docs/internals/bugs-of-other-systems.md.
     */
    record Broken(String rule, String story, String ending, List<Patch> patches)
    {
        static Broken of(final String rule, final String story, final String ending, final Patch... patches)
        {
            return new Broken(rule, story, ending, List.of(patches));
        }

        @Override
        public String toString()
        {
            return rule + " in " + story;
        }
    }

    static Stream<Broken> rulesOfTheSpecification()
    {
        return Stream.of(
            Broken.of("NoAtomic", "recovered-slots-are-adopted-at-once", "!! I5",
                Patch.of("role/Acceptor.java", "if (slot >= recoveryEnd)", "if (slot > 0)")),
            Broken.of("NoVoid", "what-lies-above-the-recovery-end-is-void", "each request is in the log once",
                Patch.of("role/Campaign.java", "return Math.max(sourceThrough, decidedThrough);",
                    "long top = Math.max(sourceThrough, decidedThrough); while (recovered.isReported(top + 1))" +
                        " { top++; } return top;")),
            Broken.of("MixedBallots", "votes-of-several-ballots-are-not-counted-together", "!! Agreement",
                Patch.of("replica/PeerInputs.java", "memberRole.isLeader() && ballot == leader.ballot()",
                    "memberRole.isLeader()")),
            Broken.of("FromHigh", "a-stream-begins-where-its-leader-has-decided",
                "each slot up to the recovery end is reported by someone",
                Patch.of("role/PeerCursor.java", "chainFrom : pipeline.decidedThrough() + 1;",
                    "chainFrom : pipeline.proposedThrough();")),
            Broken.of("FromFalls", "chain-from-never-falls-at-one-ballot", "a decided slot is held here",
                Patch.of("role/Acceptor.java", "            extendChain(slot);",
                    "            extendChain(slot); chainFrom = Math.min(chainFrom, streamFrom);")),
            Broken.of("ResetOnRestart", "a-restarted-stream-takes-nothing-back", "!! I5",
                Patch.of("role/Acceptor.java", "if (isKnown && slot <= through)",
                    "if (isKnown && slot <= through && slot != streamFrom)")
                    .and("if (slot > acceptedThrough + 1)", "if (slot != acceptedThrough + 1)")
                    .and("Math.max(acceptedThrough, slot);\n    }", "slot;\n    }")),
            Broken.of("LiteralDecided", "nothing-behind-a-hole-is-taken-as-decided", "!! Agreement",
                Patch.of("replica/Heartbeats.java", "log.decidedThrough());", "log.acceptor.acceptedThrough());"),
                Patch.of("replica/Replica.java", "fillSource.work(log.decidedThrough())",
                    "fillSource.work(log.acceptor.acceptedThrough())")),
            Broken.of("HoleByPresence", "nothing-behind-a-hole-is-taken-as-decided", "!! Agreement", HOLE_BY_PRESENCE,
                Patch.of("replica/Follower.java", "verifyLearned(ballot, firstUndecided, leaderDecided);", "")),
            Broken.of("DropAll", "adoption-drops-nothing-that-is-decided", "a decided slot is held here",
                Patch.of("role/Acceptor.java", "journal.dropAbove(recoveryEnd, staged.ballot());",
                    "journal.dropAbove(recoveryEnd, Long.MAX_VALUE);")),
            Broken.of("CatchUpKeepsPromise", "what-is-copied-as-decided-is-a-promise", "!! Agreement",
                Patch.of("role/Acceptor.java",
                    "promisedBallot = Math.max(promisedBallot, ballot);\n        journal.place(slot);",
                    "journal.place(slot);")),
            Broken.of("Stuck", "who-has-a-hole-may-lead",
                "run 2000 b c\nstate b c\n----\nb: follower\n",
                Patch.of("replica/MemberRole.java", "advice == Elector.Advice.CAMPAIGN && campaign(",
                    "advice == Elector.Advice.CAMPAIGN && !log.hasHole() && campaign(")),
            Broken.of("ack-early", "accepted-leaves-only-when-durable", "!! Agreement",
                Patch.of("role/DurabilityGate.java", "        deferredPosition = position;\n",
                    "        deferredPosition = position; acceptedBallot = ballot; acceptedThrough = through;" +
                        " isAcceptedDue = true;\n")),
            Broken.of("promise-early", "a-promise-leaves-only-when-durable", "!! I5",
                Patch.of("role/DurabilityGate.java",
                    "ballot == promiseBallot && promisePosition <= durablePosition;", "ballot == promiseBallot;")),
            Broken.of("noraise", "an-accept-raises-the-promise", "!! I5", ACCEPT_KEEPS_PROMISE,
                Patch.of("replica/Follower.java", "verifyStored(ballot, slot);", "")),
            Broken.of("fromlow", "a-stream-never-begins-below-the-first-undecided-slot",
                "a leader's chain is at its ballot",
                Patch.of("replica/PeerStreams.java", "cursor.start(fromSlot, step.nowNs())",
                    "cursor.start(1, step.nowNs())")),
            Broken.of("q1+q2=n", "quorums-of-both-phases-intersect", "!! Agreement",
                Patch.of("quorum/Quorum.java", "phase1 + phase2 <= memberCount", "phase1 + phase2 < memberCount")));
    }

    static Stream<Broken> rulesOfFullJournals()
    {
        return Stream.of(
            Broken.of("full leader stays", "a-full-leader-hands-over", "x: NOT_LEADER\n",
                Patch.of("replica/Successor.java", "if (!space.isFull())", "if (space != null)")),
            Broken.of("full successor", "a-full-leader-passes-over-members-that-are-full-too", "b: leads",
                Patch.of("role/Links.java", " & ~withoutSpace;", ";")),
            Broken.of("full member campaigns like others", "a-full-member-leaves-elections-to-others",
                "b: leads 3.b",
                Patch.of("role/Elector.java", "return space.isFull() && ", "return space == null && ")),
            Broken.of("blocked leader stays", GIVE_WAY, "a: leads 1.a, promised 1.a, chain 1.a[1..4], decided 2",
                Patch.of("replica/Leader.java", "return abstention.checkDue(", "return false && abstention.checkDue(")),
            Broken.of("abstaining member promises", GIVE_WAY, "4:kind5@1.a",
                Patch.of("replica/PeerInputs.java", " && !leader.abstention.isActive())", ")")),
            Broken.of("first entry needs space", GIVE_WAY, "change: refused with",
                Patch.of("replica/Leader.java", "proposer.makeFirst(", "proposer.makeEmpty(")),
            Broken.of("full members never lead", "members-without-room-lead-if-nobody-else-can",
                "b: follower, promised 1.a",
                Patch.of("role/Elector.java", "if (!isQuorumConnectedCandidate(nowNs))",
                    "if (!isQuorumConnectedCandidate(nowNs) || space.isFull())")));
    }

    static Stream<Broken> linesOfTheHistory()
    {
        return Stream.of(
            Broken.of("2", "a-ballot-is-used-once-and-answers-count-for-it-alone", "!! a stops: a new promise is above",
                Patch.of("replica/Candidate.java", "        noteBallot(log.acceptor.promisedBallot());\n", "")),
            Broken.of("3", "a-ballot-is-used-once-and-answers-count-for-it-alone", "a: leads 2.a, chain 2.a[1..1]\n",
                Patch.of("replica/Candidate.java", " || ballot != campaign.ballot() ||\n", " ||\n")),
            Broken.of("6", "a-promise-never-falls", "!! ",
                Patch.of("replica/Follower.java", "if (ballot >= promisedBallot)", "if (ballot >= 0)")),
            Broken.of("7", "a-candidate-promises-itself-first", "!! I6",
                Patch.of("replica/Candidate.java", " && log.gate.isPromiseDurable(campaign.ballot())", "")),
            Broken.of("8", "one-leader-for-a-ballot", "!! I3", PREPARE_KEEPS_ROLE,
                Patch.of("replica/Leader.java", "log.acceptor.promisedBallot() == pipeline.ballot(),", "true,")),
            Broken.of("9", "what-lies-above-the-recovery-end-is-void", "!! ",
                Patch.of("role/Campaign.java", "chainBallots[id] > sourceBallot ||\n", "false ||\n")
                    .and("chainBallots[id] == sourceBallot && acceptedThroughs", "acceptedThroughs")),
            Broken.of("11", "who-has-a-hole-may-lead", "each slot up to the recovery end is reported",
                Patch.of("role/PromiseStream.java", "Math.max(nextSlot, journal.firstSlotKept());",
                    "Math.max(nextSlot, acceptor.chainFrom());")),
            Broken.of("15", "a-restart-decides-nothing", "!! I9",
                Patch.of("replica/LocalLog.java",
                    "learner.advanceTo(Math.max(acceptor.decidedHint(), learner.decidedThrough()));",
                    "learner.advanceTo(acceptor.acceptedThrough());")),
            Broken.of("18", "learners-do-not-count", "!! I9",
                Patch.of("quorum/AckTable.java", "membership.isVoter(memberId) && ", "")
                    .and("final long voters = membership.voters();",
                        "final long voters = membership.get().members();")),
            Broken.of("28", "a-retry-has-one-effect", "each request is in the log once",
                Patch.of("role/Proposer.java", "        chainSessions.onEntry(entry);\n        nextSequence = entry",
                    "        nextSequence = entry")));
    }

    /** The cases above remove these checks as well, to show what would happen without them. */
    static Stream<Broken> bugsThatStopTheMember()
    {
        return Stream.of(
            Broken.of("HoleByPresence", "nothing-behind-a-hole-is-taken-as-decided",
                "!! a stops: a slot in a hole was marked as decided", HOLE_BY_PRESENCE),
            Broken.of("noraise", "an-accept-raises-the-promise",
                "!! b stops: the promise is not at the ballot of the entry just accepted", ACCEPT_KEEPS_PROMISE),
            Broken.of("8", "one-leader-for-a-ballot",
                "!! a stops: the leader's ballot is not the one that it has promised", PREPARE_KEEPS_ROLE));
    }

    @ParameterizedTest
    @MethodSource({ "rulesOfTheSpecification", "rulesOfFullJournals", "linesOfTheHistory", "bugsThatStopTheMember" })
    void withoutItsRuleAStoryEndsBadly(final Broken broken)
    {
        final String written = Stories.read(broken.story());

        final String played = new PatchedCore(broken.patches()).call(Scenario.class, "play", written);

        assertNotEquals(written, played);
        assertTrue(played.contains(broken.ending()), () -> "not \"" + broken.ending() + "\" but:\n" + played);
    }

    @Test
    void theHarnessTellsNoStoryByItself()
    {
        final PatchedCore core = new PatchedCore(List.of());
        for (final String story : Stories.names())
        {
            assertEquals(Stories.read(story), core.call(Scenario.class, "play", Stories.read(story)));
        }
    }

    @Test
    void whoHasTruncatedADecidedSlotIsNotPassedOver()
    {
        holdsButFor("TruncIgnored", "quorum true, must give up true", "quorum true, must give up false",
            Patch.of("role/Campaign.java", "> fromSlot)\n            {\n                return true;",
                "> Long.MAX_VALUE - 1)\n            {\n                return true;"));
    }

    @Test
    void theRecoveryEndIsNotBelowWhatTheCandidateKnowsDecided()
    {
        holdsButFor("RecoveryEndLow", "recoveryEnd 2", "recoveryEnd 1",
            Patch.of("role/Campaign.java", "return Math.max(sourceThrough, decidedThrough);",
                "return sourceThrough;"));
    }

    @Test
    void anOldIncarnationHasNoVote()
    {
        holdsButFor("OldIdentity", "votes 0, refused 1", "votes 1, refused 0",
            Patch.ofTransport("FrameCheck.java", "header.incarnationDigest() != identity.digest(header.senderId())",
                "header.incarnationDigest() == 0"));
    }

    @Test
    void noQuorumsAreFormedThatMayMiss()
    {
        holdsButFor("quorums", "formed 0", "formed 36",
            Patch.of("quorum/Quorum.java", "phase1 + phase2 <= memberCount", "phase1 + phase2 < memberCount"));
    }

    private static void holdsButFor(
        final String story, final String expected, final String broken, final Patch patch)
    {
        assertEquals(expected, SingleRules.tell(story));
        assertEquals(broken, new PatchedCore(List.of(patch)).call(SingleRules.class, "tell", story));
    }
}
