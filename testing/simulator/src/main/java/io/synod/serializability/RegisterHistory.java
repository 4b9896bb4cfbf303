// SPDX-License-Identifier: Apache-2.0
package io.synod.serializability;

import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.synod.serializability.Anomaly.Kind;
import io.synod.serializability.RecordedTransaction.Outcome;

/**
 * The history of a register, a key that is overwritten. The order of its versions is only partly known. The initial
 * state comes first, and a write follows the version that its transaction read. If real time is checked, a write also
 * follows every version that was known to exist before its transaction started.
 */
final class RegisterHistory extends KeyHistory
{
    /** The version that each transaction read first, before any write of its own. */
    private final Map<Integer, Version> firstReads = new HashMap<>();

    RegisterHistory(final long key, final Findings findings, final BitSet committed)
    {
        super(key, findings, committed);
    }

    @Override
    void onRead(final int reader, final List<Long> result, final Version own)
    {
        if (result.size() > 1)
        {
            findings.add(Kind.GARBAGE, reading(reader, result) + ", which is a register", reader);
        }
        else if (own == null)
        {
            final Version found = result.isEmpty() ? initial : observe(reader, result.get(0));
            if (found != null)
            {
                checkRepeated(reader, found);
                onFound(reader, found);
            }
        }
        else if (!result.equals(List.of(own.value)))
        {
            onOwnWriteMissed(reader, result);
        }
    }

    /** Reports a transaction that reads two versions of this key. One read saw the later write, and one missed it. */
    private void checkRepeated(final int reader, final Version found)
    {
        final Version first = firstReads.computeIfAbsent(reader, absent -> found);
        if (first != found && isOfAnother(first, reader) && isOfAnother(found, reader))
        {
            findings.add(Kind.G_SINGLE, reading(reader, first.value) + ", and then " + found.value,
                first.writer, found.writer, reader);
        }
    }

    /**
     * Whether the version is another transaction's last write to this key. Repeated reads that involve any other kind
     * of version are reported elsewhere, as cycles or as separate anomalies.
     */
    private boolean isOfAnother(final Version version, final int reader)
    {
        return version != initial && version.writer != reader && !version.isIntermediate;
    }

    @Override
    void addOrder(final DependencyGraph graph)
    {
        final List<Version> installed = installed();
        final Set<Version> ordered = new HashSet<>();
        for (final Version version : installed)
        {
            for (final int reader : version.readers)
            {
                final Version next = lastWriteOf(reader);
                if (next != null)
                {
                    addSuccession(graph, version, next);
                    ordered.add(next);
                }
            }
        }
        installed.stream().filter(version -> !ordered.contains(version))
            .forEach(version -> addSuccession(graph, initial, version));
    }

    /** The interval, from {@code start} to {@code end}, within which a version took effect. */
    private record Span(Version version, long start, long end)
    {
    }

    @Override
    void addRealTimeOrder(final DependencyGraph graph)
    {
        final List<Span> byStart = installed().stream().map(this::spanOf).toList();
        final List<Span> byEnd = byStart.stream().sorted(Comparator.comparingLong(Span::end)).toList();
        int endedCount = 0;
        long latestStart = Long.MIN_VALUE;
        for (final Span later : byStart)
        {
            while (byEnd.get(endedCount).end() < later.start())
            {
                latestStart = Math.max(latestStart, byEnd.get(endedCount++).start());
            }
            // A version that ended before latestStart is already ordered before "later", through another version.
            for (int i = endedCount - 1; i >= 0 && byEnd.get(i).end() >= latestStart; i--)
            {
                for (final int reader : byEnd.get(i).version().readers)
                {
                    graph.add(
                        reader, later.version().writer, DependencyGraph.READ_WRITE | DependencyGraph.REAL_TIME, key);
                }
            }
        }
    }

    private Span spanOf(final Version version)
    {
        final RecordedTransaction writer = findings.history().get(version.writer);
        long end = writer.outcome() == Outcome.COMMITTED ? writer.endedAt() : Long.MAX_VALUE;
        for (final int reader : version.readers)
        {
            end = Math.min(end, findings.history().get(reader).endedAt());
        }
        return new Span(version, writer.startedAt(), Math.max(end, writer.startedAt()));
    }

    /** The last write of each committed transaction, in the order in which the transactions started. */
    List<Version> installed()
    {
        return versions.values().stream().filter(each -> !each.isIntermediate && committed.get(each.writer)).toList();
    }
}
