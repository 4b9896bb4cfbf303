// SPDX-License-Identifier: Apache-2.0
package io.synod.client;

import java.util.List;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.synod.transport.client.MemberState;
import io.synod.transport.client.StartFound;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A client that looks up a start. The test supplies the answers of two members, of which member 0 leads. */
final class StartFinderTest
{
    private static final long NONCE = 1;
    private static final ClientTimes TIMES = ClientTimes.defaults();

    private final Said said = new Said();
    private final ClientCore core = ClientCore.withoutCommands(said, TIMES, NONCE - 1);
    private final StartFinder finder = new StartFinder(core);

    @BeforeEach
    void connect()
    {
        core.onMemberState(0, new MemberState().leader(256, true).limits(1, 64, 4).log(1, 0, false));
        core.onMemberState(1, new MemberState().leader(256, false).limits(1, 64, 4).log(1, 0, false));
    }

    @Test
    void asksTheLeaderForTheEndAndWaitsWhileItIsLooking()
    {
        finder.findEnd(AdminRequests.LEADER, "billing");
        core.work();
        assertEquals(List.of("0: askStart -1 billing"), said.take());

        core.admin().onStartFound(0, NONCE, StartFound.PENDING);
        assertFalse(finder.isDone());

        core.admin().onStartFound(0, NONCE, new StartFound(9, 4));
        assertTrue(finder.isDone());
        assertEquals(new StartFound(9, 4), finder.result());
    }

    @Test
    void takesTheHighestAnswerForATime()
    {
        for (int higher = 0; higher <= 1; higher++)
        {
            finder.findTime(AdminRequests.ALL, 5);
            core.admin().onStartFound(0, NONCE + higher, new StartFound(higher == 0 ? 70 : 1, 0));
            assertFalse(finder.isDone());
            core.admin().onStartFound(1, NONCE + higher, new StartFound(higher == 1 ? 70 : 1, 0));
            assertTrue(finder.isDone());
            assertEquals(70, finder.result().sequence());
        }
    }

    @Test
    void aSilentMemberDelaysATimeByOneTimeout()
    {
        finder.findTime(AdminRequests.ALL, 5);
        core.admin().onStartFound(1, NONCE, new StartFound(70, 0));
        core.onTime(TIMES.memberTimeoutNs() - 1);
        assertFalse(finder.isDone());

        core.onTime(TIMES.memberTimeoutNs());
        assertTrue(finder.isDone());
        assertEquals(70, finder.result().sequence());
    }
}
