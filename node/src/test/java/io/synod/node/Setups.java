// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.nio.file.Path;
import java.util.function.UnaryOperator;

import io.synod.options.OptionValues;
import io.synod.retention.RetentionConfig;
import io.synod.role.Limits;
import io.synod.role.Timing;

/** Assembles the options of tests. The operators are for {@link NodeSetup#with(UnaryOperator)}. */
final class Setups
{
    private Setups()
    {
    }

    static NodeSetup of(final int memberId, final String members, final Path directory)
    {
        return SynodNode.builder(memberId, members, directory).setup();
    }

    static UnaryOperator<OptionValues> timing(final Timing timing)
    {
        return values -> values
            .with(NodeOptions.HEARTBEAT_INTERVAL, timing.heartbeatIntervalNs())
            .with(NodeOptions.LEADER_TIMEOUT, timing.leaderTimeoutNs())
            .with(NodeOptions.RETRANSMIT_INTERVAL, timing.retransmitIntervalNs())
            .with(NodeOptions.DISK_STALL_LIMIT, timing.diskStallLimitNs())
            .with(NodeOptions.HAND_OVER_TIMEOUT, timing.handOverTimeoutNs());
    }

    static UnaryOperator<OptionValues> limits(final Limits limits)
    {
        return values -> values
            .with(NodeOptions.WINDOW_SLOTS, limits.windowSlots())
            .with(NodeOptions.WINDOW_BYTES, limits.windowBytes())
            .with(NodeOptions.MAX_BATCH_LENGTH, limits.maxBatchLength())
            .with(NodeOptions.MAX_COMMAND_LENGTH, limits.maxCommandLength())
            .with(NodeOptions.MAX_SESSIONS, limits.maxSessions())
            .with(NodeOptions.REMEMBERED_REQUESTS, limits.rememberedRequests())
            .with(NodeOptions.FETCH_SLOTS, limits.fetchSlots())
            .with(NodeOptions.DECIDED_MARK_SLOTS, limits.decidedMarkSlots());
    }

    static UnaryOperator<OptionValues> retention(final RetentionConfig retention)
    {
        return values -> values
            .with(NodeOptions.RETENTION_BYTES, retention.bytes())
            .with(NodeOptions.RETENTION_AGE, retention.ageNs())
            .with(NodeOptions.SNAPSHOT_INTERVAL, retention.snapshotInterval())
            .with(NodeOptions.SUBSCRIPTION_BYTES, retention.subscriptionBytes());
    }
}
