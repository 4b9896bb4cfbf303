// SPDX-License-Identifier: Apache-2.0
package io.synod.client;

import java.util.List;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.synod.protocol.Proposal;
import io.synod.transport.client.MemberState;
import io.synod.transport.client.SavedPosition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A client that saves positions, given by the test what members would send. */
final class PositionSaverTest
{
    private static final long SEED = 100;
    private static final ClientTimes TIMES = ClientTimes.defaults();

    private final Said said = new Said();
    private final ClientCore core = ClientCore.withoutCommands(said, TIMES, SEED);
    private final PositionSaver saver = new PositionSaver(core);
    private long nowNs;

    private void pass(final long durationNs)
    {
        nowNs += durationNs;
        core.onTime(nowNs);
        core.work();
    }

    private void state(final int memberId, final long leaderBallot, final boolean isLeader)
    {
        core.onMemberState(
            memberId, new MemberState().leader(leaderBallot, isLeader).limits(1, 64, 4).log(1, 0, false));
    }

    private void answer(final long nonce, final long nextSequence, final long result)
    {
        core.admin().onSavedPosition(0, nonce, new SavedPosition("a", nextSequence, 1, 2, 9, 0), result);
    }

    @BeforeEach
    void connects()
    {
        saver.save("a", 7);
        pass(1);
        assertEquals(List.of(), said.take(), "no leader is known");
        state(0, 256, true);
        state(1, 256, false);
        pass(1);
        assertEquals(List.of("0: save a 7"), said.take());
    }

    @Test
    void aRequestIsRepeatedUntilItIsAnsweredAndAtOnceToANewLeader()
    {
        pass(TIMES.retryIntervalNs() - 1);
        assertEquals(List.of(), said.take());
        pass(1);
        assertEquals(List.of("0: save a 7"), said.take());

        state(1, 513, true);
        pass(1);
        assertEquals(List.of("1: save a 7"), said.take());

        answer(SEED + 1, 8, 0);
        assertFalse(saver.isWaiting());
        assertEquals(8, saver.savedSequence());
        pass(TIMES.retryIntervalNs());
        assertEquals(List.of(), said.take());
    }

    @Test
    void answersToEarlierRequestsAreIgnored()
    {
        saver.save("b", 9);
        answer(SEED + 1, 7, 0);
        assertEquals(0, saver.savedSequence());
        pass(1);
        assertEquals(List.of("0: save b 9"), said.take());
    }

    @Test
    void aFullTableEndsARequestAndAFullJournalDoesNot()
    {
        answer(SEED + 1, 0, Proposal.JOURNAL_FULL);
        assertTrue(saver.isWaiting());
        assertEquals(Proposal.JOURNAL_FULL, saver.refusal());
        answer(SEED + 1, 0, Proposal.SUBSCRIPTION_LIMIT);
        assertFalse(saver.isWaiting());
        assertEquals(Proposal.SUBSCRIPTION_LIMIT, saver.refusal());
        assertEquals(0, saver.savedSequence());
    }

    /** It would be behind commands of the new cluster that nobody has read. */
    @Test
    void noPositionOfAnEarlierClusterIsSaved()
    {
        final MemberState state = new MemberState().leader(256, true).limits(1, 64, 4).log(1, 0, false);
        core.onMemberState(0, state.formation(5));
        assertFalse(core.members().wasReplaced());

        core.onMemberState(0, state.formation(6));
        saver.save("a", 9);
        pass(TIMES.retryIntervalNs());

        assertTrue(core.members().wasReplaced());
        assertFalse(saver.isWaiting());
        assertEquals(List.of(), said.take().stream().filter(message -> message.contains("save")).toList());
    }
}
