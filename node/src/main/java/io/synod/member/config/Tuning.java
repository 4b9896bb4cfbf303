// SPDX-License-Identifier: Apache-2.0
package io.synod.member.config;

import java.util.concurrent.TimeUnit;

import io.synod.applier.ApplierMailbox;

/**
 * The sizes and intervals that no option changes. The simulator makes buffers tiny, so that its small commands fill
 * them, and stretches the periodic wake-ups, so that they cannot hide a lost one.
 *
 * @param commandsPart     the longest part of an entry in a frame to a subscriber, in bytes.
 * @param mailbox          the rings between the replica and the applier, and the longest part of an answer.
 * @param feedHeartbeatNs  how often an idle subscription is told that its member is alive.
 * @param sweepNs          how often a sleeping named replica is stepped anyway.
 * @param leaderlessRestNs how often a named replica without a leader wakes, to ask whether it is still a member.
 * @param maxCampaigns     how many of a node's named replicas may campaign at once.
 * @param minWriteAheadLength the least length of the write-ahead file, in bytes.
 */
public record Tuning(
    int commandsPart,
    ApplierMailbox.Lengths mailbox,
    long feedHeartbeatNs,
    long sweepNs,
    long leaderlessRestNs,
    int maxCampaigns,
    int minWriteAheadLength)
{
    public static final Tuning DEFAULT = new Tuning(MemberConfig.MAX_PART_LENGTH, ApplierMailbox.DEFAULT_LENGTHS,
        TimeUnit.MILLISECONDS.toNanos(200), TimeUnit.SECONDS.toNanos(10), TimeUnit.SECONDS.toNanos(1), 32, 1 << 20);
}
