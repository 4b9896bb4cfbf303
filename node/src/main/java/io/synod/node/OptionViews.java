// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import io.synod.client.ClientTimes;
import io.synod.environment.NodeEnvironment;
import io.synod.http.MemberPages;
import io.synod.journal.Durability;
import io.synod.member.config.LiveOptions;
import io.synod.member.config.MemberConfig;
import io.synod.member.config.Tuning;
import io.synod.options.OptionValues;
import io.synod.process.DiskScan;
import io.synod.process.MountTable;
import io.synod.process.NetworkCheck;
import io.synod.process.ProcessConfig;
import io.synod.protocol.MemberSet;
import io.synod.quorum.Membership;
import io.synod.quorum.Quorum;
import io.synod.replica.ReplicaConfig;
import io.synod.retention.RetentionConfig;
import io.synod.role.Limits;
import io.synod.role.Timing;
import io.synod.server.ClientLimits;
import io.synod.server.DeskConfig;
import io.synod.transport.aeron.TransportConfig;

/**
 * Builds the records that lower modules and packages need from the values of {@link NodeOptions}. The records'
 * constructors check the rules among their own options.
 */
final class OptionViews
{
    private OptionViews()
    {
    }

    static Timing timing(final OptionValues values)
    {
        return new Timing(
            values.get(NodeOptions.HEARTBEAT_INTERVAL),
            values.get(NodeOptions.LEADER_TIMEOUT),
            values.get(NodeOptions.RETRANSMIT_INTERVAL),
            values.get(NodeOptions.DISK_STALL_LIMIT),
            values.get(NodeOptions.HAND_OVER_TIMEOUT));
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
            transport(values),
            values.get(NodeOptions.IO_THREAD));
    }

    static Limits limits(final OptionValues values)
    {
        final int maxBatchLength = values.get(NodeOptions.MAX_BATCH_LENGTH);
        final int maxCommandLength = values.get(NodeOptions.MAX_COMMAND_LENGTH);
        // Check that each length fits into a frame before Limits compares the two. Otherwise, for a command length that
        // fits in no frame, Limits would advise raising the batch length, which cannot help.
        SetupRules.checkAnyFrame(NodeOptions.MAX_BATCH_LENGTH.name(), maxBatchLength);
        SetupRules.checkAnyFrame(NodeOptions.MAX_COMMAND_LENGTH.name(), maxCommandLength);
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

    static TransportConfig transport(final OptionValues values)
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

    static ProcessConfig process(final NodeSetup setup)
    {
        final String http = setup.get(NodeOptions.HTTP);
        return new ProcessConfig(
            new MemberConfig(setup.memberId(), setup.members(), setup.listenAddress(), setup.dataDirectory(),
                setup.clientIdentity(), replica(setup), setup.journalConfig(), desk(setup), setup.transport(),
                setup.live(), setup.startRules(), setup.get(NodeOptions.READ_LEASE),
                setup.get(NodeOptions.MACHINE_VERSIONS), Tuning.DEFAULT, NodeEnvironment.SYSTEM),
            setup.clusterName(),
            setup.get(NodeOptions.IDLE_MODE)::newStrategy,
            DivergenceFault::new, NamedLogsHosting.isOn(setup),
            new DiskScan.Config(setup.get(NodeOptions.SCAN_RATE), setup.get(NodeOptions.SCAN_INTERVAL)),
            new NetworkCheck(setup.isOpen(), setup.get(NodeOptions.VOLATILE_STORAGE),
                http.isEmpty() || MemberPages.isLocal(http) ? "" : http, MountTable.OF_SYSTEM));
    }

    /** The member id is the random seed. */
    static ReplicaConfig replica(final NodeSetup setup)
    {
        final long members = setup.members().members();
        return new ReplicaConfig(setup.memberId(),
            new Membership(1, members, 0, Quorum.majority(MemberSet.size(members))), timing(setup.values()),
            setup.limits(), setup.get(NodeOptions.PRIORITY), setup.memberId());
    }

    static DeskConfig desk(final NodeSetup setup)
    {
        return new DeskConfig(setup.get(NodeOptions.DURABILITY) == Durability.FLUSHED ? 1 : 2,
            setup.get(NodeOptions.SESSION_TIMEOUT), setup.get(NodeOptions.MAX_CONNECTIONS),
            setup.limits().maxCommandLength(), setup.limits().rememberedRequests());
    }
}
