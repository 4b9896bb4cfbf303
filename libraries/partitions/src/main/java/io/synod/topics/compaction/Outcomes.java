// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.compaction;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

import io.synod.messaging.codec.FieldReader;
import io.synod.support.FieldWriter;
import io.synod.topics.format.TransactionTag;

/**
 * The outcomes of the transactions that have commands in raw segments. A transaction is known by the sequence of its
 * first tagged command. One that is neither open nor aborted is committed.
 */
final class Outcomes
{
    /** In ascending order of their first sequences. */
    private final Map<TransactionTag, Long> open = new LinkedHashMap<>();
    private final Set<Long> openSequences = new HashSet<>();
    /** The sequence of each aborted transaction's marker. */
    private final Map<Long, Long> aborted = new TreeMap<>();

    /** Returns the transaction of a tagged command. */
    long onTagged(final TransactionTag tag, final long sequence)
    {
        final Long known = open.putIfAbsent(tag, sequence);
        if (known != null)
        {
            return known;
        }
        openSequences.add(sequence);
        return sequence;
    }

    void onMarker(final TransactionTag tag, final boolean isCommit, final long sequence)
    {
        final Long transaction = open.remove(tag);
        if (transaction != null)
        {
            openSequences.remove(transaction);
            if (!isCommit)
            {
                aborted.put(transaction, sequence);
            }
        }
    }

    boolean isOpen(final long transaction)
    {
        return openSequences.contains(transaction);
    }

    boolean isAborted(final long transaction)
    {
        return aborted.containsKey(transaction);
    }

    /** The first sequence of the oldest open transaction, or {@link Segment#NONE}. */
    long firstOpen()
    {
        return open.isEmpty() ? Segment.NONE : open.values().iterator().next();
    }

    Map<TransactionTag, Long> open()
    {
        return open;
    }

    int abortedCount()
    {
        return aborted.size();
    }

    /** Forgets the transactions that have ended before a sequence, at which the raw segments now start. */
    void forgetBefore(final long sequence)
    {
        aborted.values().removeIf(marker -> marker < sequence);
    }

    /** Returns a copy for reading the segments before {@link #firstOpen} on another thread. */
    Outcomes decided()
    {
        final Outcomes copy = new Outcomes();
        copy.aborted.putAll(aborted);
        return copy;
    }

    void write(final FieldWriter out)
    {
        out.writeAll(
            open.entrySet(), (each, to) -> CompactedStatus.writeTag(each.getKey(), to).writeLong(each.getValue()));
        out.writeAll(aborted.entrySet(), (each, to) -> to.writeLong(each.getKey()).writeLong(each.getValue()));
    }

    void read(final FieldReader in)
    {
        in.readMap(open, CompactedStatus::readTag, FieldReader::readLong);
        openSequences.addAll(open.values());
        in.readMap(aborted, FieldReader::readLong, FieldReader::readLong);
    }
}
