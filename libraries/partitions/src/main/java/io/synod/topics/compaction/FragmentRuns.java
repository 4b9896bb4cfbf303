// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.compaction;

import java.util.NavigableMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

import org.agrona.DirectBuffer;

import io.synod.ReplicatedStateMachine;
import io.synod.messaging.codec.FieldReader;
import io.synod.support.FieldWriter;
import io.synod.topics.format.LargeRecord;

/**
 * The runs of fragments whose last stub has not arrived. Only a stub of such a run is a {@link LargeRecord}, so the
 * cleaner knows which fragments are still needed. A run whose writer has failed ends by a replicated timer. Replicas
 * therefore agree on each stub, whenever they clean.
 */
final class FragmentRuns
{
    /** Far longer than a request to a gateway may take. */
    static final long TIMEOUT_NS = TimeUnit.HOURS.toNanos(1);

    private static final int MAX_RUNS = 4096;

    /** The bytes of each run so far, by the sequence of its first fragment, which is also the id of its timer. */
    private final NavigableMap<Long, Long> lengths = new TreeMap<>();
    private final ReplicatedStateMachine.Timers timers;

    FragmentRuns(final ReplicatedStateMachine.Timers timers)
    {
        this.timers = timers;
    }

    /** Returns whether a stub may yet refer to this fragment. */
    boolean onFragment(final long sequence, final long timeNs, final DirectBuffer fragment)
    {
        final long run = LargeRecord.startOf(sequence, fragment, 0, fragment.capacity());
        if (run == sequence)
        {
            if (lengths.size() == MAX_RUNS)
            {
                end(lengths.firstKey());
            }
            lengths.put(run, 0L);
            timers.schedule(run, timeNs + TIMEOUT_NS);
        }
        return lengths.computeIfPresent(
            run, (key, sum) -> sum + fragment.capacity() - LargeRecord.HEADER_LENGTH) != null;
    }

    /** Returns whether the stub's run was open. The stubs of a run come in the order of their positions. */
    boolean onStub(final LargeRecord stub)
    {
        final Long length = lengths.get(stub.firstSequence());
        if (length != null && (long)stub.position() + stub.length() >= length)
        {
            end(stub.firstSequence());
        }
        return length != null;
    }

    void end(final long run)
    {
        lengths.remove(run);
        timers.cancel(run);
    }

    SortedSet<Long> open()
    {
        return new TreeSet<>(lengths.keySet());
    }

    void write(final FieldWriter out)
    {
        out.writeAll(lengths.entrySet(), (run, to) -> to.writeLong(run.getKey()).writeLong(run.getValue()));
    }

    void read(final FieldReader in)
    {
        in.readMap(lengths, FieldReader::readLong, FieldReader::readLong);
    }
}
