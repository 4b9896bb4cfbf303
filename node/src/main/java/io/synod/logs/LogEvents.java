// SPDX-License-Identifier: Apache-2.0
package io.synod.logs;

import java.lang.System.Logger.Level;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

import io.synod.member.metrics.Metric;
import io.synod.transport.client.LogNote;

/**
 * Writes log messages that summarize the leader changes and problems of the named logs. The rate of messages does not
 * depend on the number of logs.
 */
final class LogEvents
{
    private static final long LEADERS_INTERVAL_NS = 10_000_000_000L;
    private static final long TROUBLES_INTERVAL_NS = 60_000_000_000L;
    /** Problems that end within this time are part of an ordinary restart or election. */
    private static final long GRACE_NS = 10_000_000_000L;
    private static final int MAX_NAMES = 3;

    private static final Map<Metric, String> CAUSES = new EnumMap<>(Map.of(
        Metric.ELECTIONS_SILENT, "the previous leader was silent",
        Metric.ELECTIONS_STEPPED_DOWN, "the previous leader stepped down",
        Metric.ELECTIONS_HANDED_OVER, "handed over",
        Metric.ELECTIONS_NO_LEADER, "no previous leader was known"));

    private final BiConsumer<Level, String> logger;
    private final Map<Metric, ReplicaTotal> elections = new EnumMap<>(Metric.class);
    /** The logs that this member has begun to lead since the last message, by cause. */
    private final Map<Metric, SortedSet<String>> won = new EnumMap<>(Metric.class);
    private OptionalLong leadersLoggedNs = OptionalLong.empty();
    private OptionalLong troublesLoggedNs = OptionalLong.empty();
    private OptionalLong troubledSinceNs = OptionalLong.empty();
    /** The number of logs with problems that the last warning reported. */
    private int loggedTroubles;

    LogEvents(final BiConsumer<Level, String> logger)
    {
        this.logger = logger;
        CAUSES.keySet().forEach(metric -> elections.put(metric, new ReplicaTotal(metric)));
    }

    /** The number of elections won, by cause. Any thread may call this. */
    Map<Metric, Long> elections()
    {
        final Map<Metric, Long> totals = new EnumMap<>(Metric.class);
        elections.forEach((metric, total) -> totals.put(metric, total.get()));
        return totals;
    }

    void checkLeaders(final List<NamedReplica> running, final long nowNs)
    {
        elections.forEach((cause, total) -> total.update(running).forEach(log -> onElected(log.plan().name(), cause)));
        logLeaders(nowNs);
    }

    void onElected(final String name, final Metric cause)
    {
        won.computeIfAbsent(cause, key -> new TreeSet<>()).add(name);
    }

    void logLeaders(final long nowNs)
    {
        if (!won.isEmpty() && hasPassed(leadersLoggedNs, LEADERS_INTERVAL_NS, nowNs))
        {
            leadersLoggedNs = OptionalLong.of(nowNs);
            logger.accept(Level.INFO, won.entrySet().stream()
                .map(same -> abbreviate(same.getValue()) + " (" + CAUSES.get(same.getKey()) + ")")
                .collect(Collectors.joining("; ", "named logs: this member has become the leader of ", "")));
            won.clear();
        }
    }

    /** Logs a warning about lasting problems. {@code troubles} must be sorted by severity. */
    void checkTroubles(final List<LogNote> troubles, final long nowNs)
    {
        if (troubles.isEmpty())
        {
            if (loggedTroubles > 0)
            {
                logger.accept(Level.INFO, "named logs: none needs attention any more");
            }
            loggedTroubles = 0;
            troubledSinceNs = OptionalLong.empty();
            return;
        }
        troubledSinceNs = OptionalLong.of(troubledSinceNs.orElse(nowNs));
        if (troubles.size() != loggedTroubles && hasPassed(troubledSinceNs, GRACE_NS, nowNs) &&
            hasPassed(troublesLoggedNs, TROUBLES_INTERVAL_NS, nowNs))
        {
            loggedTroubles = troubles.size();
            troublesLoggedNs = OptionalLong.of(nowNs);
            logger.accept(Level.WARNING, "named logs need attention: " + abbreviate(troubles.stream().map(note ->
                note.log() + " (" + note.kind().name().toLowerCase(Locale.ROOT).replace('_', ' ') + ")").toList()) +
                ". Run 'synod doctor' for the cause");
        }
    }

    private static boolean hasPassed(final OptionalLong sinceNs, final long durationNs, final long nowNs)
    {
        return sinceNs.isEmpty() || nowNs - sinceNs.getAsLong() >= durationNs;
    }

    private static String abbreviate(final Collection<String> names)
    {
        return names.stream().limit(MAX_NAMES).collect(Collectors.joining(", ")) +
            (names.size() > MAX_NAMES ? " and " + (names.size() - MAX_NAMES) + " more" : "");
    }
}
