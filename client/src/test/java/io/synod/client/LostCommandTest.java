// SPDX-License-Identifier: Apache-2.0
package io.synod.client;

import java.util.List;
import java.util.concurrent.TimeUnit;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.synod.protocol.Ballot;
import io.synod.transport.client.MemberState;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** When a client sends its first long command again, if the leader is alive but does not acknowledge it. */
final class LostCommandTest
{
    private static final int LENGTH = 1_000_000;
    private static final int STEP_MS = 10;

    private final Said said = new Said();
    private final ClientCore core = new ClientCore(said, ClientTimes.defaults(), Members.NOBODY, 8, 1 << 21, LENGTH, 9);
    private long nowNs;

    @BeforeEach
    void send()
    {
        core.wantSession();
        step();
        step();
        core.onSessionOpened(0, 9, 7);
        said.take();
        core.offer(new UnsafeBuffer(new byte[LENGTH]), 0, LENGTH);
        assertEquals(List.of("0: append 7 1"), said.take());
    }

    private void step()
    {
        nowNs += TimeUnit.MILLISECONDS.toNanos(STEP_MS);
        core.onTime(nowNs);
        core.onMemberState(0, new MemberState().leader(Ballot.pack(1, 0), true).limits(1, LENGTH, 4).log(1, 0, false));
        core.work();
    }

    private int millisUntilResent()
    {
        int millis = 0;
        while (!said.take().contains("0: append 7 1") && millis < 60_000)
        {
            step();
            millis += STEP_MS;
        }
        return millis;
    }

    @Test
    void waitsForASlowLinkWhileTheCommandIsOnItsWay()
    {
        assertEquals(8500, millisUntilResent(), 20);
    }

    @Test
    void waitsLittleLongerThanTheRetryIntervalAfterAFastDelivery()
    {
        said.isDelivered = true;

        assertEquals(540, millisUntilResent(), 20);
        assertEquals(8500, millisUntilResent(), 20, "the leader may be slow to replicate it");
    }

    @Test
    void waitsOnlyTheRetryIntervalIfTheStreamWasReplacedForShorterDatagrams()
    {
        said.maxWholeLength = 1120;

        assertEquals(500, millisUntilResent(), 20);
        assertEquals(8500, millisUntilResent(), 20);
    }
}
