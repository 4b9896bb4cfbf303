// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;

import io.synod.LogPosition;
import io.synod.SynodException;
import io.synod.annotation.Internal;
import io.synod.failure.Reason;
import io.synod.messaging.AtomicAppender;
import io.synod.messaging.AtomicBatch;
import io.synod.store.Store;
import io.synod.topics.format.GroupKeys;

/**
 * Implements the exactly-once guarantee of {@link Topic#transform}. An ordinary consumer group delivers each input
 * record at least once. An {@link AtomicAppender} appends the outputs and stores the new input position in one batch,
 * on the condition that the stored position has not changed. Input records before the stored position are skipped. The
 * caller repeats {@link #advance} until {@link #isDone}.
 * <p>
 * It never blocks, so that simulations can run it, and it is thread-safe.
 *
 * @param <T> the type of the input's values.
 * @hidden
 */
@SuppressWarnings("InvalidBlockTag")
@Internal
public final class Transformer<T>
{
    private static final int MAX_NAME_LENGTH = 255;
    /** The maximum bytes of output in one batch. It leaves space for the position. */
    private static final int MAX_OUTPUT_LENGTH = AtomicBatch.MAX_LENGTH - 1024;
    /** An upper bound on the bytes that a batch adds to each command and its log's name. */
    private static final int OUTPUT_OVERHEAD = 32;

    private final Topic input;
    private final TransformMarks marks;
    private final AtomicAppender appender;
    private final Function<TopicRecord<T>, List<EncodedRecord>> function;
    /** The last position seen in the appender, by partition. A stale position only costs a rejected batch. */
    private final Map<Integer, LogPosition> positions = new ConcurrentHashMap<>();

    /** Creates the transformer, without a request to the cluster. {@code stores} opens the input's groups. */
    public Transformer(
        final Topic input, final Supplier<Store> stores, final String group, final AtomicAppender appender,
        final Function<TopicRecord<T>, List<EncodedRecord>> function)
    {
        this.input = input;
        this.appender = Objects.requireNonNull(appender, "appender must not be null");
        this.function = Objects.requireNonNull(function, "function must not be null");
        marks = new TransformMarks(stores, new GroupKeys(group), appender.name());
        if (nameOf(Topics.MAX_PARTITIONS).length() > MAX_NAME_LENGTH)
        {
            throw new IllegalArgumentException("the names of the " + input + " and the group '" + group + "' are " +
                "too long for an offset of an appender: use at most 249 characters for both");
        }
    }

    private String nameOf(final int partition)
    {
        return marks.keys().positionName(input.name() + "/" + partition);
    }

    /** Returns whether the outputs of these consecutive records of one partition are known to be committed. */
    public boolean isDone(final List<TopicRecord<T>> records)
    {
        final TopicRecord<T> last = records.get(records.size() - 1);
        final LogPosition stored = positions.get(last.partition());
        return stored != null && covers(stored, last.logPosition());
    }

    /**
     * Whether the stored position covers a record. Comparing sequences is not enough: after the input has lost records,
     * new records may reuse their sequences. Such a record has a different log id or a later time.
     */
    private static boolean covers(final LogPosition stored, final LogPosition after)
    {
        final boolean isInTime = stored.timeNs() == LogPosition.UNKNOWN_TIME || after.timeNs() <= stored.timeNs();
        return after.nextSequence() <= stored.nextSequence() && (stored.logId() == LogPosition.UNKNOWN_LOG ||
            (after.logId() == stored.logId() && isInTime));
    }

    /**
     * Reads the stored position if it is not known. Otherwise calls the function on this thread, and appends as many
     * outputs as fit in a batch. An exception from the function propagates to the caller. The future fails only if a
     * request does, and the call can then be repeated, or if the appender has lost its position.
     */
    public CompletableFuture<Void> advance(final List<TopicRecord<T>> records)
    {
        final TopicRecord<T> first = records.get(0);
        final int partition = first.partition();
        final LogPosition stored = positions.remove(partition);
        if (stored == null)
        {
            // In this order, a mark that another instance has just written comes with its position.
            return marks.read(first).thenCompose(
                mark -> readPosition(partition).thenCompose(position -> resume(first, mark, position)));
        }
        final AtomicBatch batch = new AtomicBatch();
        final LogPosition next = fill(batch, stored, records);
        return appender.append(batch.moveOffset(nameOf(partition), stored, next)).thenCompose(isAppended ->
        {
            if (isAppended)
            {
                return stored.logId() == next.logId() ? remember(partition, next) :
                    marks.write(first, first.sequence()).thenCompose(written -> remember(partition, next));
            }
            return CompletableFuture.completedFuture(null);
        });
    }

    /**
     * Reads the stored position, and then checks that the input's log is still usable. The check fails if the input was
     * restored or dropped. The appender keeps working in those cases, but the stored position no longer matches the
     * records that the consumer has buffered.
     */
    private CompletableFuture<LogPosition> readPosition(final int partition)
    {
        return appender.position(nameOf(partition)).thenCompose(
            stored -> input.partitionLog(partition).endSequence().thenApply(end -> stored));
    }

    /** Fails if the appender has lost the position of records that the group has passed. */
    private CompletableFuture<Void> resume(final TopicRecord<T> next, final OptionalLong mark, final LogPosition stored)
    {
        final boolean hasPosition = stored.logId() == next.logPosition().logId();
        if (!hasPosition && mark.isPresent() && mark.getAsLong() < next.sequence())
        {
            throw new SynodException(Reason.INVALID_POSITION, "the appender '" + marks.appender() + "' has lost the " +
                "position of group '" + marks.keys().group() + "' in partition " + next.partition() + ", so the " +
                "outputs of records " + mark.getAsLong() + " to " + (next.sequence() - 1) + " may be missing: move " +
                "the group to the first record without outputs, with 'synod group reset'");
        }
        return hasPosition && mark.isEmpty() ?
            marks.write(next, 1).thenCompose(written -> remember(next.partition(), stored)) :
            remember(next.partition(), stored);
    }

    private CompletableFuture<Void> remember(final int partition, final LogPosition position)
    {
        positions.put(partition, position);
        return CompletableFuture.completedFuture(null);
    }

    /** Adds the records' outputs to the batch while they fit. Returns the position after the last of those records. */
    private LogPosition fill(final AtomicBatch batch, final LogPosition stored, final List<TopicRecord<T>> records)
    {
        LogPosition next = stored;
        long length = 0;
        for (final TopicRecord<T> record : records)
        {
            if (covers(stored, record.logPosition()))
            {
                continue;
            }
            final List<EncodedRecord> outputs = Objects.requireNonNull(
                function.apply(record), "the function returned null: return an empty list for no output");
            final long added = lengthOf(outputs);
            length += added;
            if (length > MAX_OUTPUT_LENGTH)
            {
                break;
            }
            outputs.forEach(output -> batch.add(output.log(), output.command()));
            next = record.logPosition();
        }
        return next;
    }

    private static long lengthOf(final List<EncodedRecord> outputs)
    {
        long length = 0;
        for (final EncodedRecord output : outputs)
        {
            length += (long)OUTPUT_OVERHEAD + output.log().length() + output.command().length;
        }
        if (length > MAX_OUTPUT_LENGTH)
        {
            throw new IllegalArgumentException("the outputs of one record have " + length + " bytes, but at most " +
                MAX_OUTPUT_LENGTH + " can be appended atomically");
        }
        return length;
    }
}
