// SPDX-License-Identifier: Apache-2.0
package io.synod.logs;

import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.synod.member.Metric;
import io.synod.protocol.Ballot;
import io.synod.protocol.MemberSet;
import io.synod.transport.client.AlarmKind;
import io.synod.transport.client.LogNote;
import io.synod.transport.client.NamedLogsStatus;

/**
 * Sums up the named logs up to twice a second, for the status, the status page and the metrics. It reads only what
 * the replicas have published, so it wakes no log. For the observer's thread.
 */
public final class LogSurvey implements Runnable
{
    private static final long INTERVAL_NS = 500_000_000L;

    /** With many logs the interval grows by this much for each, up to a limit, so that an idle node stays idle. */
    private static final long INTERVAL_PER_LOG_NS = 2_000_000L;
    private static final long MAX_INTERVAL_NS = 5_000_000_000L;

    /** An election that ends within this time is not reported. */
    private static final long LEADERLESS_NS = 2_000_000_000L;

    /** The name in a note about all logs. No log can have it. */
    private static final String ALL_LOGS = "(all)";

    /** Log 0 reports the alarms that concern the whole node. */
    private static final Set<AlarmKind> OWN_ALARMS =
        EnumSet.of(AlarmKind.DISK_FULL, AlarmKind.DIRECTORY_GONE, AlarmKind.STATE_FULL);

    /**
     * A log of the catalog. {@code voters} is empty while it is being created. {@code isMissing} says that this node
     * should join the log, and has no replica of it.
     */
    public record Listed(String name, long voters, boolean isSettled, boolean isMissing)
    {
    }

    private final LogHost host;
    private final Supplier<List<Listed>> catalog;
    private Map<Integer, Long> leaderlessSinceNs = Map.of();
    private long intervalNs = INTERVAL_NS;
    private long surveyedNs = System.nanoTime() - INTERVAL_NS;
    /** Never decreases, also when a replica is deleted. */
    private long commands;
    private Map<HostedLog, Long> countedCommands = Map.of();

    public LogSurvey(final LogHost host, final Supplier<List<Listed>> catalog)
    {
        this.host = host;
        this.catalog = catalog;
    }

    @Override
    public void run()
    {
        final long nowNs = System.nanoTime();
        if (nowNs - surveyedNs >= intervalNs)
        {
            surveyedNs = nowNs;
            final NamedLogsStatus status = survey(nowNs);
            host.nodes().namedLogs(status);
            intervalNs = Math.max(INTERVAL_NS, Math.min(MAX_INTERVAL_NS, status.logs() * INTERVAL_PER_LOG_NS));
        }
    }

    private NamedLogsStatus survey(final long nowNs)
    {
        final List<Listed> listed = catalog.get();
        final List<HostedLog> all = host.logs();
        final List<HostedLog> open = all.stream()
            .filter(log -> log.plan().id() != LogPlan.CATALOG && log.takesPart() && log.fault() == null).toList();
        final Map<String, LogNote> troubles = new TreeMap<>();
        listed.forEach(log -> lookAtMajority(log, troubles));
        final String refusal = host.heap().refusalOfReplica(false);
        listed.stream().filter(log -> log.isMissing && refusal != null)
            .forEach(log -> troubles.putIfAbsent(log.name, new LogNote(LogNote.Kind.ALARM, log.name, refusal, 0)));
        final Map<Integer, Long> leaderless = new HashMap<>();
        for (final HostedLog log : all)
        {
            final LogNote trouble = troubleOf(log, nowNs, leaderless);
            if (trouble != null)
            {
                troubles.putIfAbsent(trouble.log(), trouble);
            }
        }
        leaderlessSinceNs = leaderless;
        if (host.threads().appliers.isExhausted())
        {
            troubles.put(ALL_LOGS, new LogNote(LogNote.Kind.ALARM, ALL_LOGS, "all " + ApplierThreads.MAX_THREADS +
                " threads for state machines are stuck, so no other state machine of a named log runs: drop the " +
                "stuck logs, and restart the member", 0));
        }
        else if (host.threads().snapshots.isExhausted())
        {
            troubles.put(ALL_LOGS, new LogNote(LogNote.Kind.ALARM, ALL_LOGS, "all threads for snapshots are stuck, " +
                "so no other named log takes a snapshot: drop the stuck logs, and restart the member", 0));
        }
        countCommands(open);
        final List<HostedLog> led = open.stream().filter(HostedLog::isLeader).toList();
        final Stream<LogNote> lags = led.stream().flatMap(log -> log.lags().entrySet().stream()
            .map(lag -> new LogNote(
                lag.getValue() == HostedLog.UNKNOWN_LAG ? LogNote.Kind.UNKNOWN_LAG : LogNote.Kind.LAG,
                log.plan().name(), lag.getKey(), Math.max(0, lag.getValue()))));
        return new NamedLogsStatus(listed.size(), (int)listed.stream().filter(log -> !log.isSettled).count(),
            open.size(), led.size(), troubles.size(), (int)sum(open, Metric.SUBSCRIPTIONS), commands,
            sum(open, Metric.JOURNAL_BYTES) + sum(open, Metric.SNAPSHOT_BYTES),
            Stream.concat(troubles.values().stream(), lags)
                .sorted(Comparator.comparing(LogNote::kind).thenComparingLong(note -> -note.value())).toList());
    }

    private void countCommands(final List<HostedLog> open)
    {
        final Map<HostedLog, Long> counted = new HashMap<>();
        for (final HostedLog log : open)
        {
            final long count = log.metrics().get(Metric.COMMANDS);
            if (count > 0)
            {
                commands += count - countedCommands.getOrDefault(log, 0L);
                counted.put(log, count);
            }
        }
        countedCommands = counted;
    }

    private static long sum(final List<HostedLog> logs, final Metric metric)
    {
        return logs.stream().mapToLong(log -> log.metrics().get(metric)).sum();
    }

    /** Covers the logs that have no replica on this node, or on any running node. */
    private void lookAtMajority(final Listed log, final Map<String, LogNote> troubles)
    {
        final long silent = log.voters & ~host.nodes().get(Metric.HEARS);
        if (silent != MemberSet.EMPTY && 2 * MemberSet.size(silent) >= MemberSet.size(log.voters))
        {
            troubles.put(log.name, new LogNote(LogNote.Kind.NO_MAJORITY, log.name,
                "replicas on " + MemberSet.toString(log.voters) + "; unreachable: " + MemberSet.toString(silent), 0));
        }
    }

    private LogNote troubleOf(final HostedLog log, final long nowNs, final Map<Integer, Long> leaderless)
    {
        final String name = log.plan().name();
        if (log.fault() != null)
        {
            return log.isRemoved() ? null :
                new LogNote(LogNote.Kind.STOPPED, name, String.valueOf(log.fault().getMessage()), 0);
        }
        final String stall = log.stall(nowNs);
        if (stall != null)
        {
            return new LogNote(LogNote.Kind.STUCK, name, stall, 0);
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
            .map(alarm -> new LogNote(LogNote.Kind.ALARM, name, alarm.cause(), 0)).orElse(null);
    }
}
