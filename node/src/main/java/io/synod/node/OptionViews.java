// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import io.synod.client.ClientTimes;
import io.synod.member.config.LiveOptions;
import io.synod.options.OptionValues;
import io.synod.retention.RetentionConfig;
import io.synod.role.Limits;
import io.synod.role.Timing;
import io.synod.server.ClientLimits;
import io.synod.transport.aeron.TransportConfig;

/**
 * Builds the configuration records from the values of {@link NodeOptions}. The records' constructors check the rules
 * that involve several options.
 */
final class OptionViews
{
    private OptionViews()
    {
    }

    static NodeConfig node(final OptionValues values)
    {
        // Read this option first, so that it is the one reported if several required options are missing.
        values.get(NodeOptions.MEMBERS);
        return new NodeConfig(
            values.get(NodeOptions.MEMBER_ID),
            values.get(NodeOptions.MEMBERS),
            values.get(NodeOptions.DATA_DIRECTORY),
            values.get(NodeOptions.CLUSTER_NAME),
            new Timing(
                values.get(NodeOptions.HEARTBEAT_INTERVAL),
                values.get(NodeOptions.LEADER_TIMEOUT),
                values.get(NodeOptions.RETRANSMIT_INTERVAL),
                values.get(NodeOptions.DISK_STALL_LIMIT),
                values.get(NodeOptions.HAND_OVER_TIMEOUT)),
            limits(values),
            values.get(NodeOptions.PRIORITY),
            values.get(NodeOptions.DURABILITY),
            values.get(NodeOptions.SEGMENT_LENGTH),
            transport(values),
            values.get(NodeOptions.SESSION_TIMEOUT),
            values.get(NodeOptions.MAX_CONNECTIONS),
            values.get(NodeOptions.IDLE_MODE));
    }

    static LiveOptions live(final OptionValues values)
    {
        return new LiveOptions(
            new RetentionConfig(
                values.get(NodeOptions.RETENTION_BYTES),
                values.get(NodeOptions.RETENTION_AGE),
                values.get(NodeOptions.SNAPSHOT_INTERVAL),
                values.get(NodeOptions.SUBSCRIPTION_BYTES)),
            values.get(NodeOptions.RETENTION_MAX_BYTES),
            new ClientLimits(values.get(NodeOptions.COMMAND_RATES), values.get(NodeOptions.BYTE_RATES)),
            values.get(NodeOptions.LOG_LEVEL));
    }

    static ClientConfig client(final OptionValues values)
    {
        return new ClientConfig(
            values.get(NodeOptions.MEMBERS),
            values.get(NodeOptions.CLUSTER_NAME),
            values.get(NodeOptions.RESPONSE_HOST),
            new ClientTimes(
                values.get(NodeOptions.CONNECT_INTERVAL),
                values.get(NodeOptions.KEEP_ALIVE_INTERVAL),
                values.get(NodeOptions.MEMBER_TIMEOUT),
                values.get(NodeOptions.RETRY_INTERVAL)),
            values.get(NodeOptions.CLIENT_COMMAND_LENGTH),
            transport(values));
    }

    private static Limits limits(final OptionValues values)
    {
        final int maxBatchLength = values.get(NodeOptions.MAX_BATCH_LENGTH);
        final int maxCommandLength = values.get(NodeOptions.MAX_COMMAND_LENGTH);
        // Check that each length fits into a frame before Limits compares the two. Otherwise, for a command length that
        // fits in no frame, Limits would advise raising the batch length, which cannot help.
        NodeConfig.checkAnyFrame(NodeOptions.MAX_BATCH_LENGTH.name(), maxBatchLength);
        NodeConfig.checkAnyFrame(NodeOptions.MAX_COMMAND_LENGTH.name(), maxCommandLength);
        return new Limits(
            values.get(NodeOptions.WINDOW_SLOTS),
            values.get(NodeOptions.WINDOW_BYTES),
            maxBatchLength,
            maxCommandLength,
            values.get(NodeOptions.MAX_SESSIONS),
            values.get(NodeOptions.REMEMBERED_REQUESTS),
            values.get(NodeOptions.FETCH_SLOTS),
            values.get(NodeOptions.DECIDED_MARK_SLOTS));
    }

    private static TransportConfig transport(final OptionValues values)
    {
        return new TransportConfig(
            values.get(NodeOptions.DRIVER_MODE),
            values.get(NodeOptions.DRIVER_DIRECTORY),
            values.get(NodeOptions.PEER_TERM_LENGTH),
            values.get(NodeOptions.REQUEST_TERM_LENGTH),
            values.get(NodeOptions.ANSWERS_TERM_LENGTH),
            values.get(NodeOptions.COMMANDS_TERM_LENGTH),
            values.get(NodeOptions.MTU_LENGTH),
            values.get(NodeOptions.LOOPBACK_MTU_LENGTH),
            values.get(NodeOptions.SOCKET_BUFFER_LENGTH),
            values.get(NodeOptions.RECEIVER_WINDOW_LENGTH),
            values.get(NodeOptions.KEYS),
            values.get(NodeOptions.SECRET));
    }
}
