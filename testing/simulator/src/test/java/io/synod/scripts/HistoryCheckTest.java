// SPDX-License-Identifier: Apache-2.0
package io.synod.scripts;

import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import io.synod.codecs.peer.AcceptDecoder;
import io.synod.codecs.peer.DivergedDecoder;
import io.synod.codecs.peer.FillDecoder;
import io.synod.codecs.peer.HistoryReportDecoder;
import io.synod.codecs.peer.ReAcceptDecoder;
import io.synod.journal.SharedVotes;
import io.synod.memory.Memberships;
import io.synod.protocol.HistoryFault;
import io.synod.protocol.MemberSet;
import io.synod.protocol.Role;
import io.synod.scripts.HistoryNodes.Frame;
import io.synod.scripts.HistoryNodes.Node;
import io.synod.simulator.mutant.TestScript;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The rules of {@code docs/internals/protocol-history.md}, on disks that go back. */
public final class HistoryCheckTest
{
    private final HistoryNodes nodes = new HistoryNodes();

    /** Runs these tests against a mutant. */
    public static TestScript.Result run(final long seed) throws IOException, ReflectiveOperationException
    {
        return TestScript.run(HistoryCheckTest.class);
    }

    private static boolean isReport(final Frame frame)
    {
        return frame.templateId() == HistoryReportDecoder.TEMPLATE_ID;
    }

    /** Members 0 and 2 decide five entries without member 1. Returns a copy of one's journal from before. */
    private int decideWithoutMember1(final int copied)
    {
        final int copy = nodes.copy(copied);
        nodes.stop(1);
        nodes.append(0, 5);
        return copy;
    }

    private void assertOutdated(final Node node, final String cause)
    {
        nodes.runMs(2000);

        assertFalse(node.hasVoted);
        assertNotNull(node.fault);
        assertTrue(node.fault.isOutdated() && node.fault.getMessage().contains(cause), node.fault.getMessage());
    }

    private void assertAllDecide()
    {
        nodes.runMs(2000);
        final int leader =
            IntStream.range(0, 3).filter(id -> nodes.node(id).replica.role() == Role.LEADER).findAny().orElseThrow();
        final long before = nodes.node(leader).replica.decidedThrough();
        nodes.append(leader, 1);

        IntStream.range(0, 3).forEach(id -> assertEquals(before + 1, nodes.node(id).replica.decidedThrough()));
    }

    @Test
    void aFollowerThatHasLostAcknowledgedEntriesStops()
    {
        final int copy = decideWithoutMember1(2);

        assertOutdated(nodes.revert(2, copy), "member 0 shows that it had acknowledged slot 6");
    }

    @Test
    void aLeaderThatHasLostItsOwnEntriesStops()
    {
        final int copy = decideWithoutMember1(0);

        assertOutdated(nodes.revert(0, copy), "member 2 shows that it had acknowledged slot 6");
    }

    @Test
    void aMemberThatHasLostAWholeChainStops()
    {
        nodes.isLost = frame -> frame.to() == 2 &&
            (frame.templateId() == AcceptDecoder.TEMPLATE_ID || frame.templateId() == FillDecoder.TEMPLATE_ID);
        nodes.elect(1);
        final int copy = nodes.copy(2);
        nodes.isLost = frame -> false;
        nodes.append(1, 1);

        assertOutdated(nodes.revert(2, copy), "member 1 shows that it had acknowledged slot 3");
    }

    /** Member 1 campaigns with the promise of member 2, and nothing is accepted. Member 0 is down. */
    private void promiseToMember1()
    {
        nodes.stop(0);
        nodes.isLost = frame -> frame.templateId() == AcceptDecoder.TEMPLATE_ID ||
            frame.templateId() == ReAcceptDecoder.TEMPLATE_ID;
        nodes.node(1).replica.campaign();
        nodes.runMs(10);
    }

    @Test
    void aMemberThatHasLostAPromiseStops()
    {
        final int copy = nodes.copy(2);
        promiseToMember1();

        assertOutdated(nodes.revert(2, copy), "member 1 shows that it had promised ballot");
    }

    @Test
    void aCandidateThatHasLostItsBallotStops()
    {
        final int copy = nodes.copy(1);
        nodes.isLost = frame -> frame.to() == 1;
        nodes.node(1).replica.campaign();
        nodes.runMs(10);
        nodes.isLost = frame -> false;

        assertOutdated(nodes.revert(1, copy), "had promised ballot");
    }

    @Test
    void itsOwnRecordStopsAMemberWithoutAnyPeer()
    {
        final int copy = decideWithoutMember1(2);

        assertTrue(assertThrows(HistoryFault.class, () -> nodes.restart(2, copy, nodes.node(2).votes)).isOutdated());
    }

    @Test
    void itsOwnRecordHasItsPromises()
    {
        final int copy = nodes.copy(2);
        promiseToMember1();

        assertTrue(assertThrows(HistoryFault.class, () -> nodes.restart(2, copy, nodes.node(2).votes)).isOutdated());
    }

    @Test
    void aPeerThatKnowsNothingWaitsForOneThatIsSlower()
    {
        final int copy = decideWithoutMember1(2);
        nodes.isLost = frame -> frame.from() == 0;
        final Node reverted = nodes.revert(2, copy);
        nodes.restart(1).replica.campaign();
        nodes.runMs(200);
        nodes.isLost = frame -> false;

        assertOutdated(reverted, "member 0");
    }

    @Test
    void aReportForAnEarlierStartDoesNotCount()
    {
        nodes.restart(2);
        nodes.runMs(500);
        final List<Frame> early = nodes.sent.stream().filter(frame -> isReport(frame) && frame.to() == 2).toList();
        final int copy = decideWithoutMember1(2);
        nodes.isLost = HistoryCheckTest::isReport;
        final Node reverted = nodes.revert(2, copy);
        early.forEach(reverted::receive);
        nodes.append(0, 1);
        nodes.isLost = frame -> false;

        assertOutdated(reverted, "member 0");
    }

    @Test
    void aLeaderMayLoseEntriesThatOnlyItsFollowersHadMadeDurable()
    {
        final int durable = nodes.copy(0);
        nodes.node(0).isDiskStalled = true;
        nodes.node(0).replica.tick();
        nodes.runMs(100);
        nodes.restart(0, durable, nodes.node(0).votes);

        assertAllDecide();
    }

    @Test
    void aMemberMayLoseAPromiseThatWasNotDurable()
    {
        final int durable = nodes.copy(2);
        nodes.node(2).isDiskStalled = true;
        nodes.elect(1);
        nodes.restart(2, durable, nodes.node(2).votes);

        assertAllDecide();
    }

    @Test
    void aReplacementIsNotJudgedByItsPredecessor()
    {
        nodes.stop(2);
        nodes.node(0).votes.of(2, Memberships.digestOf(2) + 1).onPromised(1 << 20);
        nodes.restart(2);

        assertAllDecide();
    }

    @Test
    void twoMembersTakePartWhileTheThirdIsDown()
    {
        nodes.stop(0);
        nodes.restart(1);
        nodes.restart(2);
        nodes.runMs(1500);

        assertTrue(nodes.node(1).replica.decidedThrough() > 1);
    }

    @Test
    void aHeartbeatThatHasWaitedIsDelivered()
    {
        nodes.isLost = HistoryCheckTest::isReport;
        final Node node = nodes.restart(2);
        nodes.runMs(100);
        nodes.sent.stream().filter(HistoryCheckTest::isReport).filter(frame -> frame.to() == 2).toList()
            .forEach(node::receive);

        assertTrue(node.replica.view().isHeard(0) && node.replica.view().isHeard(1));
    }

    /** Members 1 and 2 decide other values than member 0, which is down and alone could have prevented that. */
    private void divergeWithoutMember0(final int copy, final int entries)
    {
        nodes.stop(0);
        nodes.revert(2, copy);
        nodes.restart(1);
        nodes.runMs(350);
        nodes.elect(1);
        nodes.append(1, entries);
    }

    private void assertMember0Diverged(final Node node, final String cause)
    {
        final long decided = node.replica.decidedThrough();
        final long origin = node.journal.at(decided).originBallot();
        nodes.runMs(2000);

        assertNotNull(node.fault);
        assertTrue(!node.fault.isOutdated() && node.fault.getMessage().contains(cause), node.fault.getMessage());
        assertEquals(List.of(decided, origin),
            List.of(node.replica.decidedThrough(), node.journal.at(decided).originBallot()));
        assertNull(nodes.node(1).fault);
        assertEquals(MemberSet.of(0), nodes.node(1).check.differing());
    }

    @Test
    void aReturningMemberWithFewerOtherValuesStops()
    {
        divergeWithoutMember0(decideWithoutMember1(2), 9);
        nodes.stop(2);

        assertMember0Diverged(nodes.restart(0), "member 1 has another value in slot 6");
    }

    @Test
    void aReturningMemberWithMoreOtherValuesStops()
    {
        divergeWithoutMember0(decideWithoutMember1(2), 1);

        assertMember0Diverged(nodes.restart(0), "another value in slot 4");
    }

    @Test
    void aShutdownKeepsTheLastDecisionsForTheComparison()
    {
        final int copy = nodes.copy(2);
        nodes.stop(1);
        nodes.node(0).replica.tick();
        nodes.runMs(10);
        nodes.node(0).check.close();
        divergeWithoutMember0(copy, 1);

        assertMember0Diverged(nodes.restart(0), "another value in slot 2");
    }

    private int decideAtAHighBallotWithoutMember1()
    {
        final int copy = nodes.copy(2);
        nodes.stop(1);
        IntStream.range(0, 5).forEach(i -> nodes.elect(i % 2 == 0 ? 2 : 0));
        nodes.append(2, 1);
        return copy;
    }

    @Test
    void aReturningMemberWithValuesOfALaterBallotYieldsToTheMajority()
    {
        divergeWithoutMember0(decideAtAHighBallotWithoutMember1(), 9);
        nodes.isLost = frame -> frame.to() == 0 && isReport(frame);
        final Node returned = nodes.restart(0, nodes.copy(0), new SharedVotes());
        nodes.runMs(100);
        nodes.isLost = frame -> false;

        assertMember0Diverged(returned, "most voters have another value");
    }

    @Test
    void aRestartedMemberWaitsForThePeerThatAgreesBeforeItYields()
    {
        divergeWithoutMember0(decideAtAHighBallotWithoutMember1(), 9);
        final Node returned = nodes.restart(0, nodes.copy(0), new SharedVotes());
        final Node restarted = nodes.restart(2);
        nodes.isLost = frame -> isReport(frame) && (frame.to() == 0 || frame.from() == 1);
        nodes.runMs(100);
        nodes.isLost = frame -> false;

        assertMember0Diverged(returned, "most voters have another value");
        assertNull(restarted.fault);
    }

    @Test
    void aMemberThatWasOnlyPausedStopsAtTheNewLeadersReport()
    {
        divergeWithoutMember0(decideWithoutMember1(2), 9);
        nodes.isLost = frame -> frame.to() == 0 &&
            (frame.templateId() == DivergedDecoder.TEMPLATE_ID || frame.templateId() == AcceptDecoder.TEMPLATE_ID);
        nodes.node(0).isRunning = true;

        assertMember0Diverged(nodes.node(0), "member 1 has another value in slot 6");
    }

    @Test
    void aProposalNeverReplacesADecidedValue()
    {
        divergeWithoutMember0(decideWithoutMember1(2), 1);
        nodes.isLost = HistoryCheckTest::isReport;
        nodes.node(0).isRunning = true;
        nodes.node(1).replica.tick();

        assertMember0Diverged(nodes.node(0), "the leader, member 1, has another value");
    }

    @Test
    void aRestartedMemberIgnoresAPeerThatTheClusterHasLeftBehind()
    {
        divergeWithoutMember0(decideWithoutMember1(2), 9);
        nodes.isLost = frame -> frame.to() == 0 && isReport(frame);
        nodes.stop(2);
        nodes.restart(0);
        final Node node = nodes.restart(1);
        nodes.runMs(500);
        nodes.restart(2);
        nodes.runMs(2000);

        assertNull(node.fault);
        assertEquals(MemberSet.of(0), node.check.differing());
        assertFalse(node.replica.view().isHeard(0));
        assertTrue(node.replica.view().isLeaderAlive());
    }
}
