// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.format;

import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.SortedMap;

import io.synod.LogPosition;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.store.Condition;
import io.synod.store.KeyRange;
import io.synod.store.KeyValue;
import io.synod.store.Op;
import io.synod.store.Txn;
import io.synod.support.Names;
import io.synod.topics.upgrade.ConsumerKey;

/**
 * The keys of one consumer group, in the store of its topic.
 * <pre>
 * offsets/GROUP/PARTITION       the next sequence to process, in decimal; 0 for the oldest retained record
 * offsets/GROUP/PARTITION/at    the offset as a LogPosition, followed by "+" if it may be ahead of the partition
 * offsets/GROUP/PARTITION/errors  the {@link PartitionErrors}, if there have been any
 * offsets/GROUP/PARTITION/metadata  a sequence, a space, and the text that a Kafka client has committed with it
 * offsets/GROUP/PARTITION/kafka  the {@link KafkaNote}; valid only if it has the same revision as the offset
 * offsets/GROUP/PARTITION/scan  the offset's token in a compacted partition; valid only with the same revision
 * offsets/GROUP/PARTITION/transform  an appender that has a position here, the partition's log id, and a sequence
 * offsets/GROUP/hold            empty; makes native consumers wait while a Kafka transaction may change the offsets
 * live/GROUP/consumers/LEASE+   a consumer's name; attached to its lease
 * live/GROUP/owners/PARTITION   the owner's name; attached to its lease. The creation revision is the fencing token
 * live/GROUP/kafka              the {@link KafkaMembers}; leased by their coordinator. Keeps native consumers out
 * </pre>
 * An offset's key may have been written alone. So the {@code /at} key is valid only if it has the same revision as the
 * offset's key.
 */
public record GroupKeys(String group)
{
    public static final String OFFSETS = "offsets/";
    public static final String LIVE = "live/";
    /** The offset that means the oldest retained record. */
    public static final long BEGINNING = 0;

    private static final String AHEAD = "+";

    public GroupKeys
    {
        if (!isName(Objects.requireNonNull(group, "group must not be null")))
        {
            throw new IllegalArgumentException("the name of a consumer group must be 1 to 64 ASCII letters, " +
                "digits, '.', '_' or '-', and start with a letter or digit");
        }
    }

    public static boolean isName(final String name)
    {
        return Names.isWord(name);
    }

    public KeyRange offsets()
    {
        return KeyRange.prefix(OFFSETS + group + "/");
    }

    public String offset(final int partition)
    {
        return OFFSETS + group + "/" + partition;
    }

    public String position(final int partition)
    {
        return offset(partition) + "/at";
    }

    public String errors(final int partition)
    {
        return offset(partition) + "/errors";
    }

    public String metadata(final int partition)
    {
        return offset(partition) + "/metadata";
    }

    public String kafkaNote(final int partition)
    {
        return offset(partition) + "/kafka";
    }

    public String scan(final int partition)
    {
        return offset(partition) + "/scan";
    }

    public String transform(final int partition)
    {
        return offset(partition) + "/transform";
    }

    /** The name under which the appender of a transform stores this group's position in a partition's log. */
    public String positionName(final String log)
    {
        return group + ":" + log;
    }

    public String hold()
    {
        return OFFSETS + group + "/hold";
    }

    public String kafkaMembers()
    {
        return LIVE + group + "/kafka";
    }

    /** The keys of the live consumers and of the partitions' owners. */
    public KeyRange live()
    {
        return KeyRange.prefix(LIVE + group + "/");
    }

    public String consumerPrefix()
    {
        return LIVE + group + "/consumers/";
    }

    public String consumer(final long lease)
    {
        return consumerPrefix() + lease + ConsumerKey.SUFFIX;
    }

    public String owner(final int partition)
    {
        return LIVE + group + "/owners/" + partition;
    }

    /** The operation that stores an offset. It does not check who owns the partition. */
    public Op putOffset(final int partition, final GroupOffset offset)
    {
        final Op bare = Op.put(offset(partition), ascii(offset.sequence()));
        final Op position = Op.put(position(partition), ascii(offset.position() + (offset.mayBeAhead() ? AHEAD : "")));
        // A token below the offset is as good as none, and a consumer at the start needs none.
        return offset.cleanThrough() < offset.sequence() || offset.sequence() <= 1 ?
            Txn.of(bare, position) : Txn.of(bare, position, Op.put(scan(partition), ascii(offset.cleanThrough())));
    }

    /** The operation that stores a Kafka client's text for the offset with this sequence. */
    public Op putMetadata(final int partition, final long sequence, final String text)
    {
        return text.isEmpty() ? Op.delete(metadata(partition)) :
            Op.put(metadata(partition), (sequence + " " + text).getBytes(StandardCharsets.UTF_8));
    }

    /** The operation that stores a note. It must be in the same transaction as the offset. */
    public Op putNote(final int partition, final KafkaNote note)
    {
        return Op.put(kafkaNote(partition), ascii(note.encode()));
    }

    public Op deleteOffset(final int partition)
    {
        return Txn.of(Op.delete(offset(partition)), Op.delete(position(partition)), Op.delete(errors(partition)),
            Op.delete(metadata(partition)), Op.delete(kafkaNote(partition)), Op.delete(scan(partition)),
            Op.delete(transform(partition)));
    }

    public Op putOffsetIfAbsent(final int partition, final GroupOffset offset)
    {
        return Txn.when(Condition.isMissing(offset(partition))).then(putOffset(partition, offset));
    }

    /** The condition that the group has no offset: it has not been created, or was deleted. */
    public Condition hasNoOffsets()
    {
        return isEmpty(offsets());
    }

    public static Condition isEmpty(final KeyRange range)
    {
        return Condition.of(range, Condition.Property.VERSION, Condition.Relation.EQUAL, 0);
    }

    /**
     * The operation that starts added partitions at their first record. It does nothing if the group does not exist. A
     * group stores the offsets of all partitions when it is created, so an added partition without an offset is newer
     * than the group.
     *
     * @param logIds the ids of the partitions' logs, by partition.
     */
    public Op startAdded(final SortedMap<Integer, Integer> logIds)
    {
        return Txn.when(hasNoOffsets()).otherwise(logIds.entrySet().stream()
            .map(each -> putOffsetIfAbsent(each.getKey(), GroupOffset.first(each.getValue()))).toArray(Op[]::new));
    }

    private static byte[] ascii(final Object value)
    {
        return value.toString().getBytes(StandardCharsets.US_ASCII);
    }

    /** Reads the token that was stored with an offset; 0 if there is none. {@code scan} is null if it is missing. */
    public static long tokenOf(final KeyValue offset, final KeyValue scan)
    {
        try
        {
            return scan == null || scan.revision() != offset.revision() ? 0 : Long.parseLong(scan.text());
        }
        catch (final NumberFormatException ex)
        {
            return 0;
        }
    }

    /**
     * Reads an offset.
     *
     * @param position the offset's {@code /at} key; null if it is missing.
     * @throws SynodException if something else was written to the keys.
     */
    public static GroupOffset offsetOf(final KeyValue offset, final KeyValue position)
    {
        try
        {
            final GroupOffset bare = GroupOffset.of(LogPosition.UNKNOWN_LOG, Long.parseLong(offset.text()));
            if (position == null || position.revision() != offset.revision())
            {
                return bare;
            }
            final LogPosition stored = LogPosition.parse(position.text().replace(AHEAD, ""));
            return new GroupOffset(stored.logId(), bare.sequence(), stored.timeNs(), position.text().endsWith(AHEAD));
        }
        catch (final IllegalArgumentException ex)
        {
            throw new SynodException(
                Reason.UNDECODABLE, "the key " + offset.key() + " does not contain an offset: reset the group", ex);
        }
    }
}
