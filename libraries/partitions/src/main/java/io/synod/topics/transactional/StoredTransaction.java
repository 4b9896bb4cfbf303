// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.transactional;

import java.util.List;
import java.util.Optional;

import io.synod.messaging.codec.FieldReader;
import io.synod.messaging.codec.MalformedException;
import io.synod.support.FieldWriter;
import io.synod.topics.format.TopicLogs;
import io.synod.topics.format.TransactionTag;

/**
 * What the coordinator stores for one transactional id: its current producer, and its latest transaction. Later
 * releases may append fields after the ranks of the offsets, which this release ignores.
 *
 * @param tag        identifies the latest transaction. Its producer may have been fenced since.
 * @param sinceMs    when that transaction began if it is open, and otherwise when the id was last used.
 * @param partitions empty unless the transaction is open.
 * @param offsets    the offsets that a commit stores. Empty unless the transaction is open.
 */
public record StoredTransaction(
    String id, Producer producer, State state, TransactionTag tag, long sinceMs, List<Part> partitions,
    List<Offset> offsets)
{
    private static final int FORMAT = 1;

    /** The order of the constants is stored. */
    public enum State
    {
        /** The producer has begun no transaction yet. */
        EMPTY, ONGOING,
        /** The outcome is decided, and the markers and offsets are being written. */
        COMMITTING, ABORTING,
        COMMITTED, ABORTED;

        /** Whether a partition may lack the transaction's marker. */
        public boolean isOpen()
        {
            return this == ONGOING || isEnding();
        }

        public boolean isEnding()
        {
            return this == COMMITTING || this == ABORTING;
        }

        /** The legal transitions. A state may also stay as it is. */
        public boolean mayBecome(final State next)
        {
            return next == this || switch (this)
            {
                case EMPTY, COMMITTED, ABORTED -> next == EMPTY || next == ONGOING;
                case ONGOING -> next.isEnding();
                case COMMITTING -> next == COMMITTED;
                case ABORTING -> next == ABORTED;
            };
        }
    }

    /**
     * The instance that may use the transactional id.
     *
     * @param formerId    with {@code formerEpoch}, the instance that may ask for the current epoch, because no other
     *                    has replaced it; -1 for none.
     */
    public record Producer(long id, short epoch, long formerId, short formerEpoch, int timeoutMs)
    {
    }

    /**
     * A partition of the transaction.
     *
     * @param topic         its name in Synod.
     * @param leaderEpoch   the partition's epoch when it was added. It changes if the partition may have lost records.
     * @param firstSequence the partition's end when it was added. No record of the transaction is before it.
     */
    public record Part(String topic, int partition, int logId, int leaderEpoch, long firstSequence)
    {
        public String logName()
        {
            return new TopicLogs(topic).partition(partition);
        }
    }

    /**
     * A consumer group's offset, with the names and numbers that Kafka clients use.
     *
     * @param clientEpoch the leader epoch that the client has sent.
     * @param leaderEpoch the partition's epoch at that time.
     * @param rank        exceeds that of the offsets that other open transactions had for the key when it was sent.
     */
    public record Offset(Key key, long offset, int clientEpoch, int leaderEpoch, String metadata, long rank)
    {
        public Offset(
            final Key key, final long offset, final int clientEpoch, final int leaderEpoch, final String metadata)
        {
            this(key, offset, clientEpoch, leaderEpoch, metadata, 0);
        }

        public Offset withRank(final long next)
        {
            return new Offset(key, offset, clientEpoch, leaderEpoch, metadata, next);
        }

        /** Whose offset it is. */
        public record Key(String groupId, String topic, int partition)
        {
        }
    }

    public StoredTransaction with(final Producer next)
    {
        return new StoredTransaction(id, next, state, tag, sinceMs, partitions, offsets);
    }

    public StoredTransaction with(final State next)
    {
        return new StoredTransaction(id, producer, next, tag, sinceMs, partitions, offsets);
    }

    public StoredTransaction with(final List<Part> nextPartitions, final List<Offset> nextOffsets)
    {
        return new StoredTransaction(id, producer, state, tag, sinceMs, nextPartitions, nextOffsets);
    }

    /** Returns this id with a new, empty transaction. The clock keeps a restored id from repeating a number. */
    public StoredTransaction begin(final long nowMs)
    {
        final TransactionTag next = new TransactionTag(producer.id, producer.epoch, Math.max(tag.number() + 1, nowMs));
        return new StoredTransaction(id, producer, State.ONGOING, next, nowMs, List.of(), List.of());
    }

    /** Returns this id without an open transaction. */
    public StoredTransaction close(final State next, final long nowMs)
    {
        return new StoredTransaction(id, producer, next, tag, nowMs, List.of(), List.of());
    }

    public Optional<Part> part(final int logId)
    {
        return partitions.stream().filter(part -> part.logId == logId).findAny();
    }

    /** Whether this record may replace another. The coordinator verifies each change with it. */
    public boolean mayFollow(final StoredTransaction previous)
    {
        final boolean isEpochKept = producer.id != previous.producer.id || producer.epoch >= previous.producer.epoch;
        return previous.state.mayBecome(state) && isEpochKept && switch (state)
        {
            case ONGOING -> producer.id == tag.producerId() && producer.epoch == tag.epoch() &&
                (previous.state == State.ONGOING ? continues(previous) : tag.number() > previous.tag.number());
            case COMMITTING, ABORTING ->
                tag.equals(previous.tag) && partitions.equals(previous.partitions) && offsets.equals(previous.offsets);
            case EMPTY, COMMITTED, ABORTED -> tag.equals(previous.tag) && partitions.isEmpty() && offsets.isEmpty();
        };
    }

    private boolean continues(final StoredTransaction previous)
    {
        final int count = previous.partitions.size();
        return tag.equals(previous.tag) && partitions.size() >= count &&
            partitions.subList(0, count).equals(previous.partitions);
    }

    /** Whether the record is a commit from before the store's restore, which has replaced its producer id. */
    public boolean isRestoredCommit()
    {
        return state == State.COMMITTING && producer.id() != tag.producerId();
    }

    public byte[] encode()
    {
        final FieldWriter fields = new FieldWriter().writeByte(FORMAT).writeText(id)
            .writeLong(producer.id).writeInt(producer.epoch).writeLong(producer.formerId).writeInt(producer.formerEpoch)
            .writeInt(producer.timeoutMs).writeByte(state.ordinal())
            .writeLong(tag.producerId()).writeInt(tag.epoch()).writeLong(tag.number()).writeLong(sinceMs)
            .writeAll(partitions, (part, out) -> out.writeText(part.topic).writeInt(part.partition)
            .writeInt(part.logId).writeInt(part.leaderEpoch).writeLong(part.firstSequence))
            .writeAll(offsets, (each, out) -> out.writeText(each.key.groupId).writeText(each.key.topic)
            .writeInt(each.key.partition).writeLong(each.offset).writeInt(each.clientEpoch).writeInt(each.leaderEpoch)
            .writeText(each.metadata));
        // The ranks are optional.
        if (offsets.stream().anyMatch(each -> each.rank != 0))
        {
            fields.writeBoolean(true);
            offsets.forEach(each -> fields.writeLong(each.rank));
        }
        return fields.toBytes();
    }

    /** Throws {@link MalformedException} for anything that {@link #encode} has not written. */
    public static StoredTransaction decode(final byte[] bytes)
    {
        final FieldReader in = new FieldReader(bytes);
        FieldReader.require(in.readByte() == FORMAT, "a later release has stored this Kafka transaction: upgrade");
        final StoredTransaction read = new StoredTransaction(in.readText(),
            new Producer(in.readLong(), (short)in.readInt(), in.readLong(), (short)in.readInt(), in.readInt()),
            in.readOneOf(List.of(State.values())),
            new TransactionTag(in.readLong(), (short)in.readInt(), in.readLong()), in.readLong(),
            in.readAll(
                each -> new Part(each.readText(), each.readInt(), each.readInt(), each.readInt(), each.readLong())),
            in.readAll(each -> new Offset(new Offset.Key(each.readText(), each.readText(), each.readInt()),
            each.readLong(), each.readInt(), each.readInt(), each.readText())));
        return !in.hasMore() || in.readByte() == 0 ? read :
            read.with(read.partitions, read.offsets.stream().map(each -> each.withRank(in.readLong())).toList());
    }
}
