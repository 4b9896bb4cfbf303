// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToLongFunction;

import io.synod.client.ClientTimes;
import io.synod.client.catalog.Site;
import io.synod.journal.Durability;
import io.synod.journal.JournalConfig;
import io.synod.member.config.Activation;
import io.synod.member.config.LogLevel;
import io.synod.options.Option;
import io.synod.options.OptionType;
import io.synod.options.OptionValues;
import io.synod.protocol.ConfigException;
import io.synod.retention.RetentionConfig;
import io.synod.role.Timing;
import io.synod.transport.aeron.DriverMode;
import io.synod.transport.aeron.MemberAddresses;
import io.synod.transport.aeron.TransportConfig;
import io.synod.transport.keys.SecretText;

import static io.synod.options.OptionType.BOOLEAN;
import static io.synod.options.OptionType.COUNT;
import static io.synod.options.OptionType.DURATION;
import static io.synod.options.OptionType.LONG_SIZE;
import static io.synod.options.OptionType.PATH;
import static io.synod.options.OptionType.PATH_TEXT;
import static io.synod.options.OptionType.SIZE;
import static io.synod.options.OptionType.TEXT;

/**
 * Declares every option of members and clients. Options files, {@link NodeBuilder}, {@link SynodNode#reload} and
 * {@code docs/reference/options.md} are derived from these declarations.
 * <p>
 * To add an option of a member, declare it with {@link #member} and read it with {@link NodeSetup#get}.
 * {@code OptionsPageTest} regenerates {@code options.md}.
 */
final class NodeOptions
{
    private static final List<Option<?>> OF_MEMBER = new ArrayList<>();
    private static final List<Option<?>> OF_CLIENT = new ArrayList<>();

    private static final TransportConfig TRANSPORT = TransportConfig.defaults();
    private static final RetentionConfig RETENTION = RetentionConfig.all();
    private static final ClientTimes TIMES = ClientTimes.defaults();
    private static final OptionType<MemberAddresses> ADDRESSES = new OptionType<>(
        "`id=host:port,...`", (name, text) -> MemberAddresses.parse(text), MemberAddresses::toString);

    static final Option<Integer> MEMBER_ID = member(Option.of("memberId", COUNT,
        "This member's id in `members`.")
        .required("0").range("0", "63"));
    static final Option<MemberAddresses> MEMBERS = shared(Option.of("members", ADDRESSES,
        "All members with their UDP addresses.")
        .required("0=127.0.0.1:20110,1=127.0.0.1:20120,2=127.0.0.1:20130"));
    static final Option<Path> DATA_DIRECTORY = member(Option.of("dataDirectory", PATH,
        "Where this member stores its data. Created if it does not exist.")
        .required("data/member-0"));
    static final Option<String> CLUSTER_NAME = shared(Option.of("clusterName", TEXT,
        "Separates clusters on one network. Must be the same on all members and clients.")
        .byDefault(ClientConfig.DEFAULT_CLUSTER_NAME));
    static final Option<String> KEYS = shared(Option.of("keys", PATH_TEXT,
        "Key file from `synod keys`, unreadable to other users. Encrypts and authenticates all UDP traffic.")
        .byDefault("system property `synod.keys`, or none", NodeOptions::defaultKeys));
    static final Option<String> SECRET = shared(Option.of("secret",
        new OptionType<>("at least 32 random characters", NodeOptions::secret, String::valueOf),
        "The cluster's [secret](../operating/security.md), in place of `keys`. Not allowed on the command line, or " +
        "in a file that other users can read.")
        .byDefault("variable `SYNOD_SECRET`, or none", NodeOptions::defaultSecret).secret());
    static final Option<Boolean> OPEN = member(Option.of("open", BOOLEAN,
        "Lets a member without credentials, and its gateways, serve the network. Anyone who can reach them has all " +
        "rights.")
        .byDefault(false));
    static final Option<String> LISTEN = member(Option.of("listen", OptionType.text("`host` or `host:port`"),
        "UDP address to bind if it differs from the one in `members`, as in a container or behind NAT.")
        .byDefault("as in `members`", values -> ""));
    static final Option<String> HTTP = member(Option.of("http", OptionType.text("`host:port`"),
        "Serves the status page, metrics and probes.")
        .byDefault(""));
    static final Option<List<String>> HTTP_HOSTS = member(Option.of("httpHosts", OptionType.list("`name,...` or `*`"),
        "Further host names under which the status page can be opened. IP addresses, names without a dot and the " +
        "member's own names in `members` and `http` always work.")
        .byDefault(List.of()));
    static final Option<LogLevel> LOG_LEVEL = member(Option.of("logLevel", OptionType.choice(LogLevel.class),
        "Lowest level that is logged. Audit lines are `info`.")
        .byDefault(LogLevel.INFO).reloadable());
    static final Option<Durability> DURABILITY = member(Option.of("durability", OptionType.choice(Durability.class),
        "`flushed` acknowledges a command after fsync, so it survives a power failure. `written` does not wait for " +
        "fsync: commands survive killed processes, but a member that loses power must be replaced.")
        .byDefault(Durability.FLUSHED));
    static final Option<Boolean> VOLATILE_STORAGE = member(Option.of("volatileStorage", BOOLEAN,
        "Lets a member that serves the network keep its data on tmpfs or in a container's own layer, which lose it.")
        .byDefault(false));
    static final Option<Integer> SEGMENT_LENGTH = member(Option.of("segmentLength", SIZE,
        "Size of a journal file. A data directory keeps the value that it was created with.")
        .byDefault(JournalConfig.DEFAULT_SEGMENT_LENGTH).powerOfTwo("4k", "1g")
        .constraint("must hold `limits.maxBatchLength`"));
    static final Option<Boolean> JOIN = member(Option.of("join", BOOLEAN,
        "With an empty data directory, asks an existing cluster to admit this member.")
        .byDefault(false));
    static final Option<Boolean> AUTO_REPLACE = member(Option.of("autoReplace", BOOLEAN,
        "A member that lost its data directory rejoins without an operator.")
        .byDefault(false));
    static final Option<Boolean> START_BY_MAJORITY = member(Option.of("startByMajority", BOOLEAN,
        "The member with the lowest id forms a new cluster with a majority, instead of waiting for all members.")
        .byDefault(false));
    static final Option<Boolean> DROP_STATE_MACHINE = member(Option.of("dropStateMachine", BOOLEAN,
        "Gives up the main log's state, so that the member can start without its state machine.")
        .byDefault(false));
    static final Option<Boolean> NAMED_LOGS = member(Option.of("namedLogs", BOOLEAN,
        "Hosts named logs and topics. Set it on all members.")
        .byDefault("`false`, unless the directory has named logs", values -> false));
    static final Option<String> ZONE = member(Option.of("zone",
        new OptionType<>("name", NodeOptions::zone, String::valueOf),
        "Members that can fail together, such as a rack or an availability zone, have the same zone. The replicas of " +
        "each named log are spread over the zones.")
        .byDefault("none", values -> ""));
    static final Option<Activation> MACHINE_VERSIONS = member(
        Option.of("machineVersions", OptionType.choice(Activation.class),
        "`automatic` activates a new version of a state machine once all replicas of its log run it. `manual`, on " +
        "any of them, waits for `synod activate`, so that a rollback stays possible.")
        .byDefault(Activation.AUTOMATIC));
    static final Option<Long> READ_LEASE = member(Option.of("readLease", DURATION,
        "How long a leader answers linearizable queries without asking a majority. A new leader waits this long " +
        "before it acknowledges commands. Set it on all members. " +
        "Unsafe if a virtual machine can be frozen with its clock.")
        .byDefault(0L).constraint("at most `timing.leaderTimeout`").advanced());
    static final Option<Integer> PRIORITY = member(Option.of("priority", COUNT,
        "Lower numbers are preferred as leader, and take over once they have caught up. Each step delays a " +
        "candidacy by a quarter of `timing.leaderTimeout`.")
        .byDefault(0).range("0", "8"));
    static final Option<Long> SESSION_TIMEOUT = member(Option.of("sessionTimeout", DURATION,
        "A client that is silent this long loses its session.")
        .byDefault(10_000_000_000L).atLeast("100ms"));
    static final Option<Integer> MAX_CONNECTIONS = member(Option.of("maxConnections", COUNT,
        "Client processes that can be connected at once.")
        .byDefault(1024).range("1", "65536"));
    static final Option<IdleMode> IDLE_MODE = member(Option.of("idleMode", OptionType.choice(IdleMode.class),
        "What idle threads do. `backoff` sleeps. `yield` and `spin` respond sooner, but use a core per thread.")
        .byDefault(IdleMode.BACKOFF).advanced());

    static final Option<Long> HEARTBEAT_INTERVAL = member(Option.of("timing.heartbeatInterval", DURATION,
        "Time between heartbeats.")
        .byDefault(Timing.defaults().heartbeatIntervalNs()).atLeast("1ns"));
    static final Option<Long> LEADER_TIMEOUT = timing(Timing::leaderTimeoutNs, "timing.leaderTimeout",
        "Members elect a new leader after this much silence.")
        .constraint("at least 3 heartbeats");
    static final Option<Long> RETRANSMIT_INTERVAL = timing(Timing::retransmitIntervalNs, "timing.retransmitInterval",
        "Unanswered messages are sent again after this time, or after two round trips if that is longer.")
        .atLeast("1ns").advanced();
    static final Option<Long> DISK_STALL_LIMIT = timing(Timing::diskStallLimitNs, "timing.diskStallLimit",
        "A leader steps down if its disk stalls this long.")
        .atLeast("1ns").advanced();
    static final Option<Long> HAND_OVER_TIMEOUT = timing(Timing::handOverTimeoutNs, "timing.handOverTimeout",
        "How long a stopping leader tries to hand over.")
        .atLeast("1ns").advanced();

    static final Option<Integer> MAX_COMMAND_LENGTH = member(Option.of("limits.maxCommandLength", SIZE,
        "Size of the largest command. Set the same value on all members.")
        .byDefault(1 << 20)
        .constraint("at most `limits.maxBatchLength` - 24 and `transport.requestTermLength` / 8 - `1k`"));
    static final Option<Integer> MAX_BATCH_LENGTH = member(Option.of("limits.maxBatchLength", SIZE,
        "Size of the largest log entry, which holds one or more commands.")
        .byDefault(1028 << 10).constraint("at most `transport.peerTermLength` / 8 - `1k` and `16383k`").advanced());
    static final Option<Integer> WINDOW_SLOTS = member(Option.of("limits.windowSlots", COUNT,
        "Entries that can be undecided at once.")
        .byDefault(1024).powerOfTwo("1", "65536").advanced());
    static final Option<Long> WINDOW_BYTES = member(Option.of("limits.windowBytes", LONG_SIZE,
        "Total size of the undecided entries. It also determines " +
        "[how far back a condition reaches](../programming/subjects.md#how-far-back-a-condition-reaches).")
        .byDefault(16L << 20).constraint("at least `limits.maxBatchLength`").advanced());
    static final Option<Integer> MAX_SESSIONS = member(Option.of("limits.maxSessions", COUNT,
        "Concurrent sessions. Each appender has one.")
        .byDefault(1024).range("1", "1048576"));
    static final Option<Integer> REMEMBERED_REQUESTS = member(Option.of("limits.rememberedRequests", COUNT,
        "Commands that each session can have in flight. Each session takes 16 bytes of heap times this number. A " +
        "session that is no producer and expects no responses can have eight times as many, up to 8,192.")
        .byDefault(1024).powerOfTwo("1", "65536").constraint("at most 268435456 / `limits.maxSessions`").advanced());
    static final Option<Integer> FETCH_SLOTS = member(Option.of("limits.fetchSlots", COUNT,
        "Entries that a member requests at once to fill a gap; up to 64 times as many from a distant member.")
        .byDefault(256).range("1", "65536").advanced());
    static final Option<Integer> DECIDED_MARK_SLOTS = member(Option.of("limits.decidedMarkSlots", COUNT,
        "How often, in entries, the journal records which entries are decided. After a crash, the member must " +
        "confirm the entries since the last such record with its peers.")
        .byDefault(1024).range("1", "1073741824").advanced());

    static final Option<Map<String, Long>> COMMAND_RATES = member(
        Option.of("clients.commandsPerSecond", ClientRates.TYPE,
        "Commands per second for each client name. `5000,billing=50` allows `billing` 50 and every other client 5000.")
        .byDefault("unlimited", values -> Map.of()).reloadable());
    static final Option<Map<String, Long>> BYTE_RATES = member(Option.of("clients.bytesPerSecond", ClientRates.TYPE,
        "Bytes per second for each client name, as in `10m,billing=64k`.")
        .byDefault("unlimited", values -> Map.of()).reloadable());

    static final Option<Long> RETENTION_BYTES = member(Option.of("retention.bytes", LONG_SIZE,
        "Keeps at least this much of the newest log.")
        .byDefault(RETENTION.bytes()).atLeast("0").reloadable());
    static final Option<Long> RETENTION_AGE = member(Option.of("retention.age", DURATION,
        "Keeps commands at least this long. If `retention.bytes` is also set, the one that keeps more applies.")
        .byDefault(RETENTION.ageNs()).atLeast("0s").reloadable());
    static final Option<Long> RETENTION_MAX_BYTES = member(Option.of("retention.maxBytes", LONG_SIZE,
        "Deletes the oldest commands beyond this size, even if other options or named subscriptions would keep them.")
        .byDefault(RetentionConfig.ALL).constraint("at least twice `segmentLength`").reloadable());
    static final Option<Long> SNAPSHOT_INTERVAL = member(Option.of("retention.snapshotInterval", LONG_SIZE,
        "Log growth between snapshots. Capped at an eighth of the disk and, without a state machine, at half of " +
        "`retention.bytes`.")
        .byDefault(RETENTION.snapshotInterval()).atLeast("1").reloadable());
    static final Option<Long> SUBSCRIPTION_BYTES = member(Option.of("retention.subscriptionBytes", LONG_SIZE,
        "The most log that is kept for lagging named subscriptions.")
        .byDefault(RETENTION.subscriptionBytes()).atLeast("0").reloadable());

    static final Option<Long> SCAN_RATE = member(Option.of("scan.bytesPerSecond", LONG_SIZE,
        "How fast the background scan reads the journals and snapshots of all logs, to find damage. `0` disables it.")
        .byDefault(4L << 20).atLeast("0"));
    static final Option<Long> SCAN_INTERVAL = member(Option.of("scan.interval", DURATION,
        "The least time between the starts of two passes of the background scan.")
        .byDefault(3_600_000_000_000L).atLeast("100ms"));

    static final Option<DriverMode> DRIVER_MODE = transport(TransportConfig::driverMode, "transport.driverMode",
        OptionType.choice(DriverMode.class),
        "Where Aeron's media driver runs: on the member's thread, on one extra thread, on three, or in another " +
        "process (not with `keys`).")
        .advanced();
    static final Option<String> DRIVER_DIRECTORY = transport(TransportConfig::driverDirectory,
        "transport.driverDirectory", PATH_TEXT,
        "Directory of the driver's buffers. **It is deleted with its contents** at startup and exit, unless the " +
        "driver is `external`.")
        .constraint("separate from `dataDirectory`").advanced();
    static final Option<Integer> PEER_TERM_LENGTH = transport(TransportConfig::peerTermLength,
        "transport.peerTermLength", SIZE,
        "Buffer for long messages to each other member.")
        .powerOfTwo("64k", "1g").advanced();
    static final Option<Integer> REQUEST_TERM_LENGTH = transport(TransportConfig::requestTermLength,
        "transport.requestTermLength", SIZE,
        "Buffer for a client's requests to each member.")
        .powerOfTwo("64k", "1g").advanced();
    static final Option<Integer> ANSWERS_TERM_LENGTH = transport(TransportConfig::answersTermLength,
        "transport.answersTermLength", SIZE,
        "Buffer for the responses to each client.")
        .powerOfTwo("64k", "1g").constraint("at least `256k` on a member").advanced();
    static final Option<Integer> COMMANDS_TERM_LENGTH = transport(TransportConfig::commandsTermLength,
        "transport.commandsTermLength", SIZE,
        "Buffer for the commands to each subscribing client.")
        .powerOfTwo("64k", "1g").constraint("at least `512k` on a member").advanced();
    static final Option<Integer> MTU_LENGTH = transport(TransportConfig::mtuLength, "transport.mtuLength", SIZE,
        "Size of a datagram to other machines. Use 8960 with jumbo frames.")
        .range("512", "65504").constraint("a multiple of 32");
    static final Option<Integer> LOOPBACK_MTU_LENGTH = transport(TransportConfig::loopbackMtuLength,
        "transport.loopbackMtuLength", SIZE,
        "Size of a datagram within one machine.")
        .byDefault("`32k` on Linux, else `8k`", values -> TRANSPORT.loopbackMtuLength())
        .range("512", "65504").constraint("a multiple of 32").advanced();
    static final Option<Integer> SOCKET_BUFFER_LENGTH = transport(TransportConfig::socketBufferLength,
        "transport.socketBufferLength", SIZE,
        "Kernel socket buffer. Linux caps it at `net.core.rmem_max`.")
        .range("512", "1g").advanced();
    static final Option<Integer> RECEIVER_WINDOW_LENGTH = transport(TransportConfig::receiverWindowLength,
        "transport.receiverWindowLength", SIZE,
        "How far a sender can be ahead of its receiver, per 5 ms of round trip.")
        .constraint("at least both MTUs, at most `transport.socketBufferLength` and `transport.peerTermLength` / 2")
        .advanced();

    static final Option<String> RESPONSE_HOST = client(Option.of("responseHost", OptionType.text("`host`"),
        "Local address at which the client receives responses. If it is a loopback address and a member runs on " +
        "another machine, the client uses the address of its route to that member.")
        .byDefault("127.0.0.1"));
    static final Option<Boolean> IO_THREAD = client(Option.of("ioThread", BOOLEAN,
        "Whether a thread does the client's network work. Otherwise the application's polls and blocking calls do it.")
        .byDefault(true).advanced());
    static final Option<Integer> CLIENT_COMMAND_LENGTH = client(Option.of("maxCommandLength", SIZE,
        "Size of the largest command, until the client learns the leader's limit.")
        .byDefault(1 << 20).atLeast("0").advanced());
    static final Option<Long> CONNECT_INTERVAL = client(Option.of("times.connectInterval", DURATION,
        "Time between connection attempts.")
        .byDefault(TIMES.connectIntervalNs()).atLeast("1ns").advanced());
    static final Option<Long> KEEP_ALIVE_INTERVAL = client(Option.of("times.keepAliveInterval", DURATION,
        "Time between keep-alives.")
        .byDefault(TIMES.keepAliveIntervalNs()).atLeast("1ns").advanced());
    static final Option<Long> MEMBER_TIMEOUT = client(Option.of("times.memberTimeout", DURATION,
        "A member that is silent this long is considered down.")
        .byDefault(TIMES.memberTimeoutNs()).constraint("at least 2 keep-alive intervals").advanced());
    static final Option<Long> RETRY_INTERVAL = client(Option.of("times.retryInterval", DURATION,
        "Unanswered requests are sent again after this time; later if more than 4 KiB are in flight.")
        .byDefault(TIMES.retryIntervalNs()).atLeast("1ns").advanced());

    private NodeOptions()
    {
    }

    private static <T> Option<T> member(final Option<T> option)
    {
        OF_MEMBER.add(option);
        return option;
    }

    private static <T> Option<T> client(final Option<T> option)
    {
        OF_CLIENT.add(option);
        return option;
    }

    private static <T> Option<T> shared(final Option<T> option)
    {
        return client(member(option));
    }

    /** Declares a duration option whose default scales with the heartbeat interval. */
    private static Option<Long> timing(final ToLongFunction<Timing> time, final String name, final String description)
    {
        final long heartbeats = time.applyAsLong(Timing.ofHeartbeat(1));
        return member(Option.of(name, DURATION, description).byDefault(
            heartbeats + (heartbeats == 1 ? " heartbeat" : " heartbeats"),
            values -> time.applyAsLong(Timing.ofHeartbeat(values.get(HEARTBEAT_INTERVAL)))));
    }

    private static <T> Option<T> transport(
        final Function<TransportConfig, T> accessor, final String name, final OptionType<T> type, final String text)
    {
        return shared(Option.of(name, type, text).byDefault(accessor.apply(TRANSPORT)));
    }

    /** All options of a member, in the order of the manual. */
    static List<Option<?>> ofMember()
    {
        return List.copyOf(OF_MEMBER);
    }

    static List<Option<?>> ofClient()
    {
        return List.copyOf(OF_CLIENT);
    }

    private static String defaultKeys(final OptionValues values)
    {
        return values.isSet(SECRET) && !values.get(SECRET).isEmpty() ? "" : TransportConfig.defaults().keys();
    }

    private static String defaultSecret(final OptionValues values)
    {
        return values.get(KEYS).isEmpty() ? TransportConfig.defaults().secret() : "";
    }

    private static String secret(final String name, final String text)
    {
        SecretText.parse(text);
        return text;
    }

    private static String zone(final String name, final String text)
    {
        try
        {
            return new Site(text, 0).zone();
        }
        catch (final IllegalArgumentException ex)
        {
            throw new ConfigException("the option '" + name + "' is invalid: " + ex.getMessage());
        }
    }
}
