// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions.protocol;

import java.util.List;
import java.util.stream.Stream;

import io.synod.messaging.codec.FieldReader;
import io.synod.support.FieldWriter;

/**
 * How far a partition has applied its log, and the state of its cross-partition transactions. A snapshot read collects
 * this from all partitions to choose a consistent state.
 *
 * @param span its key range; null until a split has handed the range over.
 * @param next       the partition that starts at the span's limit, or {@link Wire#NOBODY}.
 * @param restoredAt the revision of its last restore from a backup.
 * @param sequence   the sequence of the last command that it has applied.
 * @param traces the prepared transactions, and those committed after the sequence named in the {@link Wire#PROGRESS}
 *     query.
 */
public record Progress(Span span, int next, long restoredAt, long sequence, long revision, List<Trace> traces)
{
    /** A position is a command's sequence followed by this many bits, which number the messages within the command. */
    private static final int STEP_BITS = 20;

    /**
     * What one partition knows of a transaction. A <i>position</i> identifies a step of the partition: a command, or
     * one of the messages that a command delivers. Positions increase, and are the same on all replicas.
     *
     * @param participants   the other partitions, if this one is the coordinator.
     * @param preparedAt the position at which the transaction took its locks; 0 if the replica loaded the prepared
     *     transaction from a snapshot of its state machine.
     * @param revisionBefore the partition's revision at that position.
     * @param committedAt    the position at which it was applied; 0 while it is prepared.
     * @param revision the revision of its changes; 0 if there are none.
     */
    public record Trace(
        Stamp id,
        int coordinator,
        List<Integer> participants,
        long preparedAt,
        long revisionBefore,
        long committedAt,
        long revision)
    {
        private static final int FIXED_LENGTH = 7 * Long.BYTES + 2 * Integer.BYTES;

        public boolean isCommitted()
        {
            return committedAt != 0;
        }

        public int length()
        {
            return FIXED_LENGTH + participants.size() * Integer.BYTES;
        }

        private void write(final FieldWriter out)
        {
            id.write(out);
            out.writeInt(coordinator).writeAll(participants, (partition, to) -> to.writeInt(partition))
                .writeLong(preparedAt).writeLong(revisionBefore).writeLong(committedAt).writeLong(revision);
        }

        private static Trace read(final FieldReader in)
        {
            return new Trace(Stamp.read(in), in.readInt(), in.readAll(FieldReader::readInt),
                in.readLong(), in.readLong(), in.readLong(), in.readLong());
        }
    }

    /** Returns the position that follows all steps of a command, and precedes those of the next. */
    public static long positionAfter(final long sequence)
    {
        return (sequence + 1) << STEP_BITS;
    }

    public void write(final FieldWriter out)
    {
        out.writeAll(Stream.ofNullable(span).toList(), Span::write)
            .writeInt(next).writeLong(restoredAt).writeLong(sequence).writeLong(revision)
            .writeAll(traces, Trace::write);
    }

    public static Progress read(final FieldReader in)
    {
        return new Progress(in.readAll(Span::read).stream().findFirst().orElse(null),
            in.readInt(), in.readLong(), in.readLong(), in.readLong(), in.readAll(Trace::read));
    }
}
