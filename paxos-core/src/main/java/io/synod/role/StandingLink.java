// SPDX-License-Identifier: Apache-2.0
package io.synod.role;

import io.synod.protocol.Heartbeat;

/**
 * The heartbeats of one replica to and from one peer. Each new content gets a serial, and each heartbeat echoes the
 * last serial that its sender has received. A content is sent until it is echoed; from then on pulses repeat it.
 */
final class StandingLink
{
    private final Heartbeat content = new Heartbeat();
    private long serial;
    /** A heartbeat that echoes this serial or a later one was sent after the last doubt. */
    private long doubtedSerial;
    private long peersSerial;
    private boolean isEchoed;
    private boolean isAsked;
    private boolean isTrusted;
    boolean isRevoked;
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
            // It was overtaken, and has replaced a newer one that the peer may not send again.
            doubt();
        }
        peersSerial = heartbeat.serial();
        isAsked |= heartbeat.wantsEcho();
        isEchoed = heartbeat.echoedSerial() == serial;
        isTrusted = heartbeat.echoedSerial() >= doubtedSerial && heartbeat.echoedSerial() <= serial;
    }

    /** The peer's last heartbeat may be out of date. Pulses do not repeat it, and the peer is asked for another. */
    void doubt()
    {
        doubtedSerial = ++serial;
        isEchoed = false;
        isTrusted = false;
    }

    /** Notes what this replica would send now. */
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
    }

    /** Whether the peer is known to hold the present content. */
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
