// SPDX-License-Identifier: Apache-2.0
package io.synod.role;

import org.junit.jupiter.api.Test;

import io.synod.protocol.Heartbeat;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

final class StandingLinkTest
{
    private final StandingLink sender = new StandingLink(100, 0);
    private final StandingLink receiver = new StandingLink(900, 0);

    @Test
    void aHeartbeatThatWasOvertakenIsNotRepeatedAndIsReplaced()
    {
        exchange(1);
        final Heartbeat late = heartbeatOf(sender, 2);
        exchange(3);
        assertTrue(receiver.isTrusted() && receiver.isEchoed() && sender.isEchoed());

        receiver.onHeartbeat(late);

        assertFalse(receiver.isTrusted());
        sender.onHeartbeat(heartbeatOf(receiver, 0));
        assertTrue(sender.isAsked());
        receiver.onHeartbeat(heartbeatOf(sender, 3));
        assertTrue(receiver.isTrusted());
    }

    @Test
    void aNewContentNeedsAnEchoWhilePulsesStillRepeatThePeers()
    {
        exchange(1);

        assertFalse(heartbeatOf(sender, 1).wantsEcho());
        assertTrue(heartbeatOf(sender, 2).wantsEcho());
        assertTrue(sender.isTrusted());
    }

    private void exchange(final long decidedThrough)
    {
        for (int i = 0; i < 2; i++)
        {
            receiver.onHeartbeat(heartbeatOf(sender, decidedThrough));
            sender.onHeartbeat(heartbeatOf(receiver, 0));
        }
    }

    private static Heartbeat heartbeatOf(final StandingLink link, final long decidedThrough)
    {
        final Heartbeat heartbeat = new Heartbeat().log(0, decidedThrough, decidedThrough);
        link.update(heartbeat);
        link.stamp(heartbeat);
        link.onSent(0);
        return heartbeat;
    }
}
