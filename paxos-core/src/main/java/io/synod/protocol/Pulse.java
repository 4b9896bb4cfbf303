// SPDX-License-Identifier: Apache-2.0
package io.synod.protocol;

import io.synod.annotation.Internal;

/**
 * A periodic node-to-node message that replaces the unchanged heartbeats of all the node's named logs. The receiver
 * treats it as a repeat of each log's last heartbeat. Reusable. See {@code docs/internals/idle-logs.md}.
 */
@Internal
public final class Pulse
{
    /** The link id if the sender is not receiving the receiver's pulses. Such a pulse repeats no heartbeats. */
    public static final long NO_LINK = 0;

    /** The number of recent revocations whose log ids a pulse carries. */
    public static final int MAX_REVOKED = 64;

    private final int[] revoked = new int[MAX_REVOKED];
    private long linkId;
    private long revocations;

    /** Sets the id of the current period in which the sender has received the receiver's pulses without a gap. */
    public Pulse linkId(final long newLinkId)
    {
        linkId = newLinkId;
        return this;
    }

    public long linkId()
    {
        return linkId;
    }

    /** Sets the total number of revocations. Add the latest ones afterwards, with {@link #revoke}. */
    public Pulse revocations(final long count)
    {
        revocations = count;
        return this;
    }

    /** How many times the sender has revoked a log's heartbeats since it started. */
    public long revocations()
    {
        return revocations;
    }

    /** Adds a revocation: a notice that pulses no longer repeat the heartbeats that a log has sent so far. */
    public Pulse revoke(final int logId)
    {
        revoked[(int)(revocations++ % MAX_REVOKED)] = logId;
        return this;
    }

    /** The number of the oldest revocation that this pulse carries, counted from 0. */
    public long firstRevocation()
    {
        return Math.max(0, revocations - MAX_REVOKED);
    }

    public int revokedLog(final long number)
    {
        return revoked[(int)(number % MAX_REVOKED)];
    }
}
