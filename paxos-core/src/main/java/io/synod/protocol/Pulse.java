// SPDX-License-Identifier: Apache-2.0
package io.synod.protocol;

import io.synod.annotation.Internal;

/**
 * A periodic node-to-node message that replaces the unchanged heartbeats of all the node's named logs. The receiver
 * treats it as a repeat of each log's last heartbeat. Instances are reusable. See {@code docs/internals/idle-logs.md}.
 */
@Internal
public final class Pulse
{
    /** The link id while the sender hears no pulses from the receiver. A pulse with this id repeats no heartbeats. */
    public static final long NO_LINK = 0;

    /** A pulse carries the log ids of at most this many recent {@linkplain #revoke revocations}. */
    public static final int MAX_REVOKED = 64;

    private final int[] revoked = new int[MAX_REVOKED];
    private long linkId;
    private long revocations;

    /** Sets the link id. It changes whenever the sender hears the receiver's pulses again after an interruption. */
    public Pulse linkId(final long newLinkId)
    {
        linkId = newLinkId;
        return this;
    }

    public long linkId()
    {
        return linkId;
    }

    /** Sets the count of revocations. Each later call of {@link #revoke} adds one to it. */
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
