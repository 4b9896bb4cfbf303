// SPDX-License-Identifier: Apache-2.0
package io.synod.serializability;

import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import io.synod.serializability.Anomaly.Kind;
import io.synod.serializability.RecordedTransaction.Outcome;

/** The writes and reads of one key, and the dependencies they imply. Add all writes first, then the reads. */
abstract class KeyHistory
{
    final long key;
    final Findings findings;
    /**
     * The transactions that are known to have committed, shared by all keys. A transaction is added when one of its
     * writes is read.
     */
    final BitSet committed;
    final Version initial = new Version(Version.NO_TRANSACTION, 0, null);
    final Map<Long, Version> versions = new LinkedHashMap<>();
    private final Map<Integer, Version> lastWrites = new HashMap<>();

    KeyHistory(final long key, final Findings findings, final BitSet committed)
    {
        this.key = key;
        this.findings = findings;
        this.committed = committed;
    }

    /** Records a read. {@code own} is the reader's latest write to this key before the read, or null. */
    abstract void onRead(int reader, List<Long> result, Version own);

    abstract void addOrder(DependencyGraph graph);

    /** Adds the dependencies that apply only if the order of the versions respects real time. */
    abstract void addRealTimeOrder(DependencyGraph graph);

    final void onWrite(final int writer, final long value)
    {
        final Version version = new Version(writer, value, lastWrites.get(writer));
        if (versions.putIfAbsent(value, version) != null)
        {
            throw new IllegalArgumentException(value + " is written to key " + key +
                " twice: use each number once, also after an abort. The second writer is " +
                findings.history().get(writer));
        }
        if (version.ownPrevious != null)
        {
            version.ownPrevious.isIntermediate = true;
        }
        lastWrites.put(writer, version);
    }

    /**
     * Returns the version that contains a value that was read, and marks its writer as committed. If the value was
     * never written, or its writer aborted, reports an anomaly and returns null.
     */
    final Version observe(final int reader, final long value)
    {
        final Version version = versions.get(value);
        if (version == null)
        {
            findings.add(Kind.GARBAGE, reading(reader, value) + ", which no transaction wrote", reader);
            return null;
        }
        if (findings.history().get(version.writer).outcome() == Outcome.ABORTED)
        {
            findings.add(Kind.G1A, reading(reader, value) + ", but its writer T" + version.writer + " aborted",
                version.writer, reader);
            return null;
        }
        committed.set(version.writer);
        return version;
    }

    /** Records a read of a version. If the reader saw its own writes, pass the version that precedes them. */
    final void onFound(final int reader, final Version version)
    {
        if (version.writer == reader)
        {
            findings.add(Kind.INTERNAL, reading(reader, version.value) + " before writing it", reader);
        }
        else if (version.isIntermediate)
        {
            findings.add(Kind.G1B, reading(reader, version.value) + ", which is not the last write of T" +
                version.writer + " to that key", version.writer, reader);
        }
        else
        {
            version.readers.add(reader);
            if (lastWrites.containsKey(reader))
            {
                onUpdate(reader, version);
            }
        }
    }

    private void onUpdate(final int updater, final Version version)
    {
        if (version.updater != Version.NO_TRANSACTION && version.updater != updater)
        {
            findings.add(Kind.LOST_UPDATE, "T" + version.updater + " and T" + updater +
                " read the same version of key " + key + ", and both wrote that key", version.updater, updater);
        }
        version.updater = updater;
    }

    final void onOwnWriteMissed(final int reader, final List<Long> result)
    {
        findings.add(Kind.INTERNAL, reading(reader, result) + ", which does not end with its own writes", reader);
    }

    final void addReads(final DependencyGraph graph)
    {
        for (final Version version : versions.values())
        {
            version.readers.forEach(reader -> graph.add(version.writer, reader, DependencyGraph.WRITE_READ, key));
        }
    }

    final void addSuccession(final DependencyGraph graph, final Version earlier, final Version later)
    {
        if (earlier != initial)
        {
            graph.add(earlier.writer, later.writer, DependencyGraph.WRITE_WRITE, key);
        }
        earlier.readers.forEach(reader -> graph.add(reader, later.writer, DependencyGraph.READ_WRITE, key));
    }

    /** Returns null if the transaction did not write this key. */
    final Version lastWriteOf(final int transaction)
    {
        return lastWrites.get(transaction);
    }

    final String reading(final int reader, final Object what)
    {
        return "T" + reader + " read " + what + " in key " + key;
    }
}
