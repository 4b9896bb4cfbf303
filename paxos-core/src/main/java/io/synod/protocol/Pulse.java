// SPDX-License-Identifier: Apache-2.0
package io.synod.protocol;

import io.synod.annotation.Internal;

/**
 * What a node sends each other node at intervals, in place of the unchanged heartbeats of all its named logs. A
 * reusable record. {@code docs/internals/idle-logs.md} has the rules.
 */
@Internal
public final class Pulse
{
    /** The link id of a sender that does not hear the receiver. Such a pulse repeats no heartbeat. */
    public static final long NO_LINK = 0;

    /** A pulse names the logs of so many of the latest revocations. */
    public static final int MAX_REVOKED = 64;

    private final int[] revoked = new int[MAX_REVOKED];
    private long linkId;
    private long revocations;

    /** Sets the number that identifies the period in which the sender has heard the receiver without a gap. */
    public Pulse linkId(final long newLinkId)
    {
        linkId = newLinkId;
        return this;
    }

    public long linkId()
    {
        return linkId;
    }

    /** Sets the number of revocations so far. The logs of the latest ones must be added with {@link #revoke}. */
    public Pulse revocations(final long count)
    {
        revocations = count;
        return this;
    }

    /** How often the sender has revoked the heartbeats of a log since its start. */
    public long revocations()
    {
        return revocations;
    }

    /** Adds a revocation. */
    public Pulse revoke(final int logId)
    {
        revoked[(int)(revocations++ % MAX_REVOKED)] = logId;
        return this;
    }

    /** The number of the oldest revocation that this pulse names, counted from 0. */
    public long firstRevocation()
    {
        return Math.max(0, revocations - MAX_REVOKED);
    }

    /** The log of a revocation in {@code [firstRevocation, revocations)}. */
    public int revokedLog(final long number)
    {
        return revoked[(int)(number % MAX_REVOKED)];
    }
}
