// SPDX-License-Identifier: Apache-2.0
package io.synod.client;

import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.Test;

import io.synod.transport.client.MemberState;
import io.synod.transport.client.MemberStatus;
import io.synod.transport.client.Refusals;
import io.synod.transport.client.RequestOutbox;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The requests of an administrator, given by the test what members would send. */
final class AdminRequestsTest
{
    private static final long SEED = 100;
    private static final long REPEAT_NS = 1000;

    private final Said said = new Said();
    private final ClientCore core = ClientCore.withoutCommands(said, ClientTimes.defaults(), SEED);
    private final List<String> replies = new ArrayList<>();
    private long nowNs;

    private List<String> pass(final long durationNs)
    {
        nowNs += durationNs;
        core.onTime(nowNs);
        core.work();
        return said.take();
    }

    private static MemberState state(final long leaderBallot, final boolean isLeader)
    {
        return new MemberState().leader(leaderBallot, isLeader).limits(1, 64, 4).log(1, 0, false);
    }

    private void askForStatus(final int memberId)
    {
        core.admin().ask(memberId, REPEAT_NS, RequestOutbox::sendAskStatus, MemberStatus.class,
            (from, status) -> replies.add(from + " " + status.members));
    }

    @Test
    void eachMemberIsAskedOnceItKnowsTheClientAndUntilItHasReplied()
    {
        askForStatus(AdminRequests.ALL);
        core.onMemberState(0, state(256, true));
        assertEquals(List.of("0: status"), pass(1));
        core.onMemberState(1, state(256, false));
        assertEquals(List.of("1: status"), pass(1));

        core.admin().onMemberList(1, SEED + 1, "a,b");
        core.admin().onStatus(1, SEED + 1, new MemberStatus());
        assertEquals(List.of("0: status"), pass(REPEAT_NS));
        assertTrue(core.admin().isWaiting());

        core.admin().onStatus(0, SEED + 1, new MemberStatus());
        assertFalse(core.admin().isWaiting());
        assertEquals(List.of("1 a,b", "0 "), replies);
        assertEquals(List.of(), pass(REPEAT_NS));
    }

    @Test
    void aLeaderThatServesNoMoreClientsIsAskedToo()
    {
        askForStatus(AdminRequests.LEADER);
        core.onMemberState(1, state(513, true).refusal(Refusals.CONNECTION_LIMIT));

        assertEquals(List.of("1: status"), pass(1));
    }

    /** A member refuses few clients in a second, and is silent to the others. */
    @Test
    void anAdministratorWithoutARequestLeavesMembersAloneThatRefuseIt()
    {
        core.members().asAdministrator();
        pass(1);
        core.onMemberState(0, state(256, true).refusal(Refusals.CONNECTION_LIMIT));
        core.onMemberState(1, state(256, false).refusal(Refusals.CONNECTION_LIMIT));

        pass(ClientTimes.defaults().memberTimeoutNs() - 1);
        assertEquals(2, said.connects);
        pass(1);
        assertEquals(4, said.connects);
    }

    @Test
    void onlyAnAdministratorConnectsAgainWithEachRepeat()
    {
        core.onMemberState(0, state(256, true));
        core.onMemberState(1, state(256, false));
        askForStatus(0);
        pass(1);
        assertEquals(List.of("0: status"), pass(REPEAT_NS));
        assertEquals(0, said.connects);

        core.members().asAdministrator();
        assertEquals(List.of("0: status"), pass(REPEAT_NS));
        assertEquals(1, said.connects);
    }

    @Test
    void whatBelongsToAnEarlierOrACancelledRequestIsIgnored()
    {
        askForStatus(0);
        askForStatus(0);
        core.admin().onMemberList(0, SEED + 1, "earlier");
        core.admin().onStatus(0, SEED + 1, new MemberStatus());
        core.admin().onStatus(0, SEED + 2, new MemberStatus());

        askForStatus(0);
        core.admin().cancel();
        core.admin().onStatus(0, SEED + 3, new MemberStatus());

        assertEquals(List.of("0 "), replies);
    }
}
