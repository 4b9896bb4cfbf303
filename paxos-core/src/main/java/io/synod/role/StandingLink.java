// SPDX-License-Identifier: Apache-2.0
package io.synod.role;

import io.synod.protocol.Heartbeat;

/**
 * The heartbeat state between one replica and one peer. The replica's heartbeat gets a new serial number whenever its
 * content changes, and each heartbeat echoes the last serial that its sender received. A heartbeat is resent until its
 * serial is echoed; from then on it is <em>standing</em>: it is no longer sent, and the node's {@link Pulses} count as
 * repeats of it.
 */
final class StandingLink
{
    private final Heartbeat content = new Heartbeat();
    private long serial;
    /** A heartbeat that echoes this serial or a later one was sent after the last call to {@link #doubt}. */
    private long doubtedSerial;
    private long sentSerial;
    private long peersSerial;
    private boolean isEchoed;
    private boolean isAsked;
    private boolean isTrusted;
    boolean isRevoked;
    /** Whether the peer's node was lost when the replica last ran. */
    boolean wasLost;
    int renewals;
    long repeatedNs;
    long sentNs = Long.MIN_VALUE / 2;

    StandingLink(final long firstSerial, final int renewals)
    {
        serial = firstSerial;
        doubtedSerial = firstSerial;
        this.renewals = renewals;
    }

    void onHeartbeat(final Heartbeat heartbeat)
    {
        if (heartbeat.serial() < peersSerial)
        {
            // This heartbeat arrived out of order, and the replica has replaced a newer heartbeat's content with it.
            // Ask the peer for another, because the peer may otherwise never resend the newer content.
            doubt();
        }
        peersSerial = heartbeat.serial();
        isAsked |= heartbeat.wantsEcho();
        isEchoed = heartbeat.echoedSerial() == serial;
        isTrusted = heartbeat.echoedSerial() >= doubtedSerial && heartbeat.echoedSerial() <= serial;
    }

    /** Marks the peer's last heartbeat as possibly stale: pulses stop repeating it, and a new one is requested. */
    void doubt()
    {
        doubtedSerial = ++serial;
        isEchoed = false;
        isTrusted = false;
    }

    /** Sets the content that this replica would send now, with a new serial if it has changed. */
    void update(final Heartbeat heartbeat)
    {
        if (!content.hasSameContent(heartbeat))
        {
            content.copyContent(heartbeat);
            serial++;
            isEchoed = false;
        }
    }

    void stamp(final Heartbeat heartbeat)
    {
        heartbeat.standing(serial, peersSerial, !isEchoed);
    }

    void onSent(final long nowNs)
    {
        isAsked = false;
        sentNs = nowNs;
        sentSerial = serial;
    }

    /** Whether the next heartbeat would only repeat the last one, in case that was lost. */
    boolean isResend()
    {
        return sentSerial == serial && !isAsked;
    }

    /** Whether the peer is known to have the current content. */
    boolean isEchoed()
    {
        return isEchoed;
    }

    /** Whether the peer waits for an echo. */
    boolean isAsked()
    {
        return isAsked;
    }

    /** Whether pulses repeat the peer's last heartbeat. */
    boolean isTrusted()
    {
        return isTrusted;
    }
}
