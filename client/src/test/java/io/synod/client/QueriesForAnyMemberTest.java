// SPDX-License-Identifier: Apache-2.0
package io.synod.client;

import java.util.List;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.synod.AckHandler;
import io.synod.AnswerHandler;
import io.synod.protocol.Ballot;
import io.synod.transport.client.MemberState;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Which member a client asks if any will do. */
final class QueriesForAnyMemberTest
{
    private static final long BALLOT = Ballot.pack(7, 0);
    private static final AnswerHandler NOBODY_ANSWERS = (queryId, sequence, buffer, offset, length) ->
    {
        throw new AssertionError("nobody has answered");
    };

    private static final AckHandler NO_COMMANDS = (requestId, sequence, durability) ->
    {
        throw new AssertionError("a query is not in the log");
    };

    private final Said said = new Said();
    private final ClientCore core =
        new ClientCore(said, ClientTimes.defaults(), Members.NOBODY, 8, 1024, 64, 9);
    private long nowNs;

    @BeforeEach
    void bothMembersServe()
    {
        pass();
        hear(0, BALLOT);
        hear(1, BALLOT);
    }

    private void pass()
    {
        nowNs++;
        core.onTime(nowNs, NO_COMMANDS, NOBODY_ANSWERS);
        core.work();
    }

    private void hear(final int memberId, final long leaderBallot)
    {
        core.onMemberState(memberId, new MemberState().leader(leaderBallot, false).limits(1, 64, 4).log(1, 0, false));
    }

    /** The member that gets the next query. */
    private int asked()
    {
        said.take();
        core.queries().ask(0, new UnsafeBuffer(new byte[0]), 0, 0);
        pass();
        final List<String> words = said.take();
        assertEquals(1, words.size(), words::toString);
        return words.get(0).charAt(0) - '0';
    }

    /** It would never hear of anything new there. */
    @Test
    void aMemberWithoutALeaderIsLeftForOneThatHasOne()
    {
        final int first = asked();
        assertEquals(first, asked());
        hear(first, Ballot.NONE);
        assertEquals(1 - first, asked());
        hear(first, BALLOT);
        assertEquals(1 - first, asked(), "nothing is won by going back");
    }

    @Test
    void anyMemberIsAskedWhileNobodyLeads()
    {
        hear(0, Ballot.NONE);
        hear(1, Ballot.NONE);
        final int first = asked();
        hear(1 - first, BALLOT);
        assertEquals(1 - first, asked());
    }
}
