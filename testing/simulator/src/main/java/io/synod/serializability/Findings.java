// SPDX-License-Identifier: Apache-2.0
package io.synod.serializability;

import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;

import io.synod.serializability.Anomaly.Kind;
import io.synod.serializability.RecordedTransaction.Outcome;

/** A history, and the first anomaly of each kind found in it. A transaction is identified by its index. */
final class Findings
{
    private final List<RecordedTransaction> history;
    private final Map<Kind, Anomaly> anomalies = new EnumMap<>(Kind.class);

    Findings(final List<RecordedTransaction> history)
    {
        this.history = history;
    }

    List<RecordedTransaction> history()
    {
        return history;
    }

    boolean has(final Kind kind)
    {
        return anomalies.containsKey(kind);
    }

    void add(final Kind kind, final String explanation, final int... involved)
    {
        add(kind, false, explanation, involved);
    }

    void add(final Kind kind, final boolean needsRealTime, final String explanation, final int... involved)
    {
        if (has(kind))
        {
            return;
        }
        final StringBuilder text = new StringBuilder().append(kind).append(needsRealTime ? " in real time: " : ": ");
        text.append(explanation);
        final int[] distinct = IntStream.of(involved).distinct().toArray();
        for (final int id : distinct)
        {
            text.append("\n  T").append(id).append(" = ").append(history.get(id));
        }
        anomalies.put(kind,
            new Anomaly(kind, needsRealTime, IntStream.of(distinct).mapToObj(history::get).toList(), text.toString()));
    }

    boolean isEmpty()
    {
        return anomalies.isEmpty();
    }

    Report toReport(final String property, final boolean isDecided)
    {
        final String lower = property.toLowerCase(Locale.ROOT);
        final StringBuilder text = new StringBuilder(
            !isDecided ? Report.UNDECIDED + lower : anomalies.isEmpty() ? property : "Not " + lower);
        text.append(": ").append(count(Outcome.COMMITTED)).append(" transactions committed, ")
            .append(count(Outcome.ABORTED)).append(" aborted, ").append(count(Outcome.UNKNOWN)).append(" unknown");
        anomalies.values().forEach(anomaly -> text.append('\n').append(anomaly));
        if (!isDecided)
        {
            text.append("\nNo anomaly was found, but the writes to registers have too many possible orders: use ")
                .append("lists, fewer concurrent clients, or a shorter history");
        }
        return new Report(List.copyOf(anomalies.values()), text.toString());
    }

    private long count(final Outcome outcome)
    {
        return history.stream().filter(transaction -> transaction.outcome() == outcome).count();
    }
}
