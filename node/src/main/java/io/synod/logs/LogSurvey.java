// SPDX-License-Identifier: Apache-2.0
package io.synod.logs;

import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.LongFunction;
import java.util.stream.Stream;

import io.synod.member.metrics.Metric;
import io.synod.protocol.Ballot;
import io.synod.spi.ReservedProperties;
import io.synod.transport.client.Alarm;
import io.synod.transport.client.AlarmKind;
import io.synod.transport.client.LogNote;
import io.synod.transport.client.LogSize;
import io.synod.transport.client.MachineVersion;
import io.synod.transport.client.NamedLogsStatus;
import io.synod.transport.client.PlacementStatus;
import io.synod.transport.client.ZoneRisk;

/**
 * Summarizes the named logs up to twice a second, for status responses, the status page and the metrics. It reads only
 * what the replicas have published, so it wakes no log. Runs on the observer thread.
 */
public final class LogSurvey implements Runnable
{
    private static final long INTERVAL_NS = 500_000_000L;

    /**
     * The interval between surveys is this time multiplied by the number of logs, but at least {@link #INTERVAL_NS} and
     * at most {@link #MAX_INTERVAL_NS}. This keeps the CPU usage of an idle node with many logs low.
     */
    private static final long INTERVAL_PER_LOG_NS = 2_000_000L;
    private static final long QUIET_INTERVAL_PER_LOG_NS = 5_000_000L;
    private static final long MAX_INTERVAL_NS = 5_000_000_000L;

    /** An election that ends within this time is not reported. */
    private static final long LEADERLESS_NS = 2_000_000_000L;

    /** Replaces the log name in a note that concerns all logs. It is not a valid log name. */
    private static final String ALL_LOGS = "(all)";

    /** The alarms that are reported for each log. Log 0 reports the other kinds, which concern the whole node. */
    private static final Set<AlarmKind> OWN_ALARMS =
        EnumSet.of(AlarmKind.DISK_FULL, AlarmKind.DIRECTORY_GONE, AlarmKind.STATE_FULL,
        AlarmKind.SNAPSHOT_UNRESTORABLE, AlarmKind.SNAPSHOT_UNTRIED);

    /** The alarms that have a separate kind of note, and do not stop a log. */
    private static final Map<AlarmKind, LogNote.Kind> NOTED = Map.of(
        AlarmKind.DAMAGED_DATA, LogNote.Kind.DAMAGED, AlarmKind.MIGRATION_FAILS, LogNote.Kind.MIGRATION_FAILS);

    /** A log in the catalog. {@code isMissing} means that this node should join the log, but has no replica of it. */
    public record Listed(String name, boolean isSettled, boolean isMissing)
    {
    }

    /**
     * The result of comparing this node's replicas with its copy of the catalog.
     *
     * @param notes       the logs without a majority, and those whose replica this node lacks.
     * @param unreadiness why this node is not ready; empty if it is. Until it is ready, stop no other node.
     * @param voterSets   the distinct sets of voters that the logs have.
     */
    public record CatalogView(
        List<Listed> logs, List<LogNote> notes, String unreadiness, Set<Long> voterSets, Map<Integer, String> zones,
        List<ZoneRisk> risks)
    {
    }

    private final ReplicaManager manager;
    private final LongFunction<CatalogView> catalog;
    private final LogEvents events;
    private final ReplicaLags replicaLags = new ReplicaLags();
    private final ReplicaTotal commands = new ReplicaTotal(Metric.COMMANDS);
    private Map<Integer, Long> leaderlessSinceNs = Map.of();
    private long intervalNs = INTERVAL_NS;
    private long surveyedNs;
    private volatile String unreadiness = "the member's named logs are starting";

    /** {@code catalog} takes the current time and returns the view. {@code logger} writes a log message. */
    public LogSurvey(
        final ReplicaManager manager, final LongFunction<CatalogView> catalog, final BiConsumer<Level, String> logger)
    {
        this.manager = manager;
        surveyedNs = manager.environment().nanoTime() - INTERVAL_NS;
        this.catalog = catalog;
        events = new LogEvents(logger);
    }

    /** Why this node is not ready; empty if it is. Until it is, stop no other node. Any thread may call this. */
    public String unreadiness()
    {
        return unreadiness;
    }

    /** The number of elections that the replicas have won, by cause. Any thread may call this. */
    public Map<Metric, Long> elections()
    {
        return events.elections();
    }

    @Override
    public void run()
    {
        final long nowNs = manager.environment().nanoTime();
        if (nowNs - surveyedNs >= intervalNs)
        {
            surveyedNs = nowNs;
            final CatalogView view = catalog.apply(nowNs);
            final NamedLogsStatus before = manager.nodes().namedLogs();
            survey(view, nowNs);
            unreadiness = view.unreadiness;
            final boolean isQuiet = view.unreadiness.isEmpty() && leaderlessSinceNs.isEmpty() &&
                before.equals(manager.nodes().namedLogs());
            final long perLogNs = isQuiet ? QUIET_INTERVAL_PER_LOG_NS : INTERVAL_PER_LOG_NS;
            intervalNs = Math.max(INTERVAL_NS, Math.min(MAX_INTERVAL_NS, view.logs.size() * perLogNs));
        }
    }

    private void survey(final CatalogView view, final long nowNs)
    {
        final List<NamedReplica> all = manager.logs();
        final List<NamedReplica> running = all.stream().filter(log -> log.takesPart() && log.fault() == null).toList();
        final List<NamedReplica> open = running.stream().filter(log -> log.plan().id() != LogPlan.CATALOG).toList();
        final List<LogNote> troubles = troubles(view, all, running, nowNs);
        commands.update(open);
        events.checkLeaders(running, nowNs);
        events.checkTroubles(troubles, nowNs);
        final List<NamedReplica> led = open.stream().filter(NamedReplica::isLeader).toList();
        final Stream<LogNote> lags = led.stream().flatMap(log -> log.lags().entrySet().stream()
            .map(lag -> new LogNote(
                lag.getValue() == NamedReplica.UNKNOWN_LAG ? LogNote.Kind.UNKNOWN_LAG : LogNote.Kind.LAG,
                log.plan().name(), lag.getKey(), Math.max(0, lag.getValue()))));
        final Stream<LogNote> stops = led.stream().flatMap(log -> log.stoppedPartitions().entrySet().stream()
            .map(stop -> new LogNote(LogNote.Kind.READER_STOPPED, log.plan().name(), stop.getKey(), stop.getValue())));
        manager.nodes().pendingInNamedLogs(open.stream()
            .flatMap(log -> log.metrics().versions(log.plan().name()).stream()).filter(MachineVersion::isPending)
            .sorted(Comparator.comparing(MachineVersion::log)).toList());
        manager.nodes().voterSets(view.voterSets);
        manager.nodes().placement(new PlacementStatus(view.zones, view.risks, sizes(open),
            open.stream().mapToLong(log -> Math.max(0, log.metrics().get(Metric.DISK_GROWTH))).sum()));
        manager.nodes().namedLogs(new NamedLogsStatus(view.logs.size(),
            (int)view.logs.stream().filter(log -> !log.isSettled).count(), open.size(), led.size(), troubles.size(),
            (int)sum(open, Metric.SUBSCRIPTIONS), commands.get(),
            sum(open, Metric.JOURNAL_BYTES) + sum(open, Metric.SNAPSHOT_BYTES),
            Stream.concat(troubles.stream(), Stream.concat(stops, lags))
                .sorted(Comparator.comparing(LogNote::kind).thenComparingLong(note -> -note.value())).toList()));
    }

    /** Returns a note on the worst problem of each log that has any. The notes are sorted by severity. */
    private List<LogNote> troubles(
        final CatalogView view, final List<NamedReplica> all, final List<NamedReplica> running, final long nowNs)
    {
        final List<LogNote> notes = new ArrayList<>(view.notes);
        final String refusal = manager.heap().refusalOfReplica(false);
        view.logs.stream().filter(log -> log.isMissing && refusal != null)
            .forEach(log -> notes.add(new LogNote(LogNote.Kind.ALARM, log.name, refusal, 0)));
        final Map<Integer, Long> leaderless = new HashMap<>();
        all.stream().map(log -> troubleOf(log, nowNs, leaderless)).filter(Objects::nonNull).forEach(notes::add);
        leaderlessSinceNs = leaderless;
        checkLags(running, notes, nowNs);
        running.forEach(log -> log.metrics().alarms().now().stream()
            .filter(alarm -> NOTED.containsKey(alarm.kind()))
            .forEach(alarm -> notes.add(new LogNote(NOTED.get(alarm.kind()), log.plan().name(), alarm.cause(), 0))));
        if (manager.threads().appliers.isExhausted())
        {
            notes.add(new LogNote(LogNote.Kind.ALARM, ALL_LOGS, "all " + ApplierThreads.MAX_THREADS +
                " threads for state machines are stuck, so no other state machine of a named log runs: drop the " +
                "stuck logs, and restart the member", 0));
        }
        else if (manager.threads().snapshots.isExhausted())
        {
            notes.add(new LogNote(LogNote.Kind.ALARM, ALL_LOGS, "all threads for snapshots are stuck, " +
                "so no other named log takes a snapshot: drop the stuck logs, and restart the member", 0));
        }
        final Set<String> seen = new HashSet<>();
        return notes.stream().sorted(Comparator.comparing(LogNote::kind).thenComparing(LogNote::log))
            .filter(note -> seen.add(note.log())).toList();
    }

    private void checkLags(final List<NamedReplica> running, final List<LogNote> notes, final long nowNs)
    {
        for (final NamedReplica log : running)
        {
            final long leadersSlot = log.metrics().get(Metric.LEADER_DECIDED_THROUGH);
            final long slot = log.metrics().get(Metric.DECIDED_THROUGH);
            if (replicaLags.isBehind(log.plan().id(), slot, leadersSlot, nowNs))
            {
                notes.add(
                    new LogNote(LogNote.Kind.BEHIND, log.plan().name(), "by " + (leadersSlot - slot) + " slots", 0));
            }
        }
        replicaLags.endRound();
    }

    /**
     * Returns the disk usage of the logs, largest first. The logs of a topic are summed into one entry, because many
     * small partitions together may fill the disk.
     */
    private static List<LogSize> sizes(final List<NamedReplica> open)
    {
        final Map<LogSize, Long> sums = new HashMap<>();
        for (final NamedReplica log : open)
        {
            final String name = log.plan().name();
            final int slash = name.lastIndexOf('/');
            final boolean isPart = slash > 0 && log.plan().options().properties().keySet().stream()
                .anyMatch(key -> key.startsWith(ReservedProperties.OF_SET));
            sums.merge(new LogSize(isPart ? name.substring(0, slash) : name, isPart, 0),
                log.metrics().get(Metric.JOURNAL_BYTES) + log.metrics().get(Metric.SNAPSHOT_BYTES), Long::sum);
        }
        return sums.entrySet().stream()
            .map(sum -> new LogSize(sum.getKey().name(), sum.getKey().isTopic(), Math.max(0, sum.getValue())))
            .sorted(Comparator.comparingLong(LogSize::bytes).reversed().thenComparing(LogSize::name)).toList();
    }

    private static long sum(final List<NamedReplica> logs, final Metric metric)
    {
        return logs.stream().mapToLong(log -> log.metrics().get(metric)).sum();
    }

    private LogNote troubleOf(final NamedReplica log, final long nowNs, final Map<Integer, Long> leaderless)
    {
        final String name = log.plan().name();
        if (log.fault() != null)
        {
            return log.isRemoved() ? null :
                new LogNote(LogNote.Kind.STOPPED, name, StoppedReplica.cause(log.fault(), log.isDamaged()), 0);
        }
        final String stall = log.stall(nowNs);
        if (stall != null)
        {
            return new LogNote(LogNote.Kind.STUCK, name, stall, 0);
        }
        if (log.control().hold().isSealed())
        {
            return new LogNote(LogNote.Kind.ALARM, name, "it accepts no commands, because 'synod topic compact' has " +
                "sealed it: if that command is not running, repeat it, or run it with --cancel", 0);
        }
        log.checkMachine();
        final Alarm difference = log.metrics().alarms().now().stream()
            .filter(alarm -> alarm.kind() == AlarmKind.STATES_DIFFER).findFirst().orElse(null);
        if (difference != null)
        {
            return new LogNote(LogNote.Kind.DIVERGED, name, difference.cause(), 0);
        }
        if (log.metrics().get(Metric.LEADER_BALLOT) == Ballot.NONE && (log.takesPart() || !log.plan().isJoining()))
        {
            final long sinceNs = leaderlessSinceNs.getOrDefault(log.plan().id(), nowNs);
            leaderless.put(log.plan().id(), sinceNs);
            if (nowNs - sinceNs >= LEADERLESS_NS)
            {
                return new LogNote(
                    LogNote.Kind.NO_LEADER, name, log.takesPart() ? "" : "waiting for its other members", 0);
            }
        }
        return log.metrics().alarms().now().stream().filter(alarm -> OWN_ALARMS.contains(alarm.kind())).findFirst()
            .map(Alarm::cause).or(() -> Optional.ofNullable(log.machineAlarm()).map(Alarm::causeOf))
            .map(cause -> new LogNote(LogNote.Kind.ALARM, name, cause, 0)).orElse(null);
    }
}
