// SPDX-License-Identifier: Apache-2.0
package io.synod.jdbc;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import io.synod.Codec;
import io.synod.Message;
import io.synod.OrderedLog;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.support.ListenerLoop;
import io.synod.topics.ConsumerOptions;
import io.synod.topics.Topic;
import io.synod.topics.TopicRecord;

/**
 * Writes a log or a topic into a database exactly once, on a dedicated daemon thread. Each batch of records is one
 * local transaction, which also moves the sink's offset in the table {@code synod_offsets}.
 * <pre>{@code
 * JdbcSink sink = JdbcSink.ofLog("archive", log, Codec.utf8()).start(dataSource, (connection, messages) ->
 * {
 *     try (PreparedStatement insert = connection.prepareStatement("insert into archive (text) values (?)"))
 *     {
 *         for (Message<String> message : messages)
 *         {
 *             insert.setString(1, message.value());
 *             insert.addBatch();
 *         }
 *         insert.executeBatch();
 *     }
 * });
 * }</pre>
 * <b>Several instances</b> may run with the same name. A transaction moves the offset by compare-and-set before the
 * handler runs, so only one instance can write each record. For a log, one instance writes. The others stand by, and
 * take over about a second after the offset stops moving. For a topic, the instances share the partitions. If an
 * instance stalls inside a transaction, its successor ends that database session; see {@link SinkBuilder#stallTimeout}.
 * <p>
 * <b>Failures.</b> The sink retries without a limit after lost connections, deadlocks, timeouts and a full disk, and
 * reports the cause in {@link #obstacle}. After any other exception of the handler, it splits the batch until it has
 * found the record that fails. It then stops with a {@link SinkException}, unless {@link SinkBuilder#skipFailedRecords}
 * is set. It also stops if retention has deleted its next record, if the log was replaced, or if a restore has lost
 * records that it had written. After a restore that has lost none of those records, it can continue; see {@link
 * SinkBuilder#reopenFrom}. It never skips silently.
 * <p>
 * Any thread may call these methods.
 */
public final class JdbcSink implements AutoCloseable
{
    private static final long RECHECK_NS = TimeUnit.MILLISECONDS.toNanos(50);

    private final SinkSettings<?> settings;
    private final Source<?> source;
    private final OffsetTable offsets;
    private final Progress progress = new Progress();
    private final Confirmations confirmations;
    private final ListenerLoop loop;

    <R> JdbcSink(final SinkSettings<R> settings, final Source<R> source, final OffsetTable offsets)
        throws SQLException, InterruptedException
    {
        this.settings = settings;
        this.source = source;
        this.offsets = offsets;
        confirmations = new Confirmations(source);
        final SinkTask<R> task = new SinkTask<>(settings, source, offsets, progress);
        loop = new ListenerLoop("synod-sink-" + settings.name(), List.of(task));
        try
        {
            task.open();
            loop.start();
        }
        catch (final Throwable ex)
        {
            task.release();
            throw ex;
        }
    }

    /**
     * Returns a builder for a sink that reads a log.
     *
     * @param name  identifies the sink's offset in the database: 1 to 255 printable ASCII characters, without spaces,
     *              single quotes or backslashes.
     * @param log   the log. Closing it stops the sink. From the target of an atomic appender, the sink gets each
     *              appended command once, without its envelope.
     * @param codec decodes the commands.
     * @param <T>   the type of the values.
     */
    public static <T> SinkBuilder<Message<T>> ofLog(final String name, final OrderedLog log, final Codec<T> codec)
    {
        Objects.requireNonNull(log, "log must not be null");
        Objects.requireNonNull(codec, "codec must not be null");
        return new SinkBuilder<>(name, () -> new LogSource<>(log, codec));
    }

    /**
     * Returns a builder for a sink that reads a topic as a member of a consumer group. Partitions that are added after
     * the sink's first start are written from their first record.
     *
     * @param group the group's name. The sink's name is {@code topic:group}.
     * @param topic the topic.
     * @param codec decodes the values.
     * @param <T>   the type of the values.
     */
    public static <T> SinkBuilder<TopicRecord<T>> ofTopic(final String group, final Topic topic, final Codec<T> codec)
    {
        return ofTopic(ConsumerOptions.group(group), topic, codec);
    }

    /**
     * Like {@link #ofTopic(String, Topic, Codec)}, with the consumer's name, lease and poll interval from the options.
     * The start, listener and commit interval in the options are ignored. Only the offsets in the database decide what
     * is read; the sink copies them to the group once a second, so that the group's lag is visible.
     *
     * @param <T> the type of the values.
     */
    public static <T> SinkBuilder<TopicRecord<T>> ofTopic(
        final ConsumerOptions options, final Topic topic, final Codec<T> codec)
    {
        Objects.requireNonNull(topic, "topic must not be null");
        Objects.requireNonNull(codec, "codec must not be null");
        final String group = options.group().orElseThrow(
            () -> new IllegalArgumentException("a sink needs a group: use ConsumerOptions.group(name)"));
        return new SinkBuilder<>(topic.name() + ":" + group, () -> new TopicSource<>(topic, options, codec));
    }

    /**
     * Returns a future that completes when the sink has stopped: normally if the sink or its log was closed, and
     * otherwise with the cause. Completing or cancelling it does not stop the sink.
     */
    public CompletableFuture<Void> completion()
    {
        return loop.completion();
    }

    /** Returns the error that has caused the current retries, for a health check; empty once the sink works again. */
    public Optional<Throwable> obstacle()
    {
        return Optional.ofNullable(progress.obstacle);
    }

    /**
     * Waits until a command of a log is committed in the database, or skipped. Commands before the sink's
     * {@linkplain SinkBuilder#from start} count as skipped.
     * <p>
     * A restored or recreated log reuses sequences, so this method also asks the cluster whether the sink's offset
     * still belongs to the log. It allows a second for that, even if the timeout is shorter. Do not pass the sequence
     * of a command that a restore has lost: this method would wait for the command that takes its place.
     *
     * @return false if the timeout expired first.
     * @throws InterruptedException if this thread is interrupted.
     * @throws SynodException if the sink stops before that command, with its failure as the cause; or if a handler
     *         calls this method and would wait for itself.
     */
    public boolean awaitWritten(final long sequence, final Duration timeout) throws InterruptedException
    {
        return awaitWritten(0, sequence, timeout);
    }

    /**
     * Like {@link #awaitWritten(long, Duration)}, for a record of a topic. If another instance writes the partition,
     * this instance notices its progress within about a second.
     *
     * @throws InterruptedException if this thread is interrupted.
     */
    public boolean awaitWritten(final int partition, final long sequence, final Duration timeout)
        throws InterruptedException
    {
        source.requirePartition(partition);
        final boolean isHandler = loop.isOwnThread();
        final long timeoutNs = isHandler ? 0 : Math.max(0, TimeUnit.NANOSECONDS.convert(timeout));
        final long startNs = System.nanoTime();
        long leftNs = timeoutNs;
        do
        {
            final Offset offset = progress.await(partition, sequence, leftNs);
            leftNs = timeoutNs - (System.nanoTime() - startNs);
            if (offset != null &&
                (settings.isChosenStart(offset) || confirmations.confirm(partition, sequence, offset, leftNs)))
            {
                return true;
            }
            TimeUnit.NANOSECONDS.sleep(offset == null ? 0 : Math.min(RECHECK_NS, leftNs));
            leftNs = timeoutNs - (System.nanoTime() - startNs);
        }
        while (leftNs > 0 && !loop.isStopped());
        if (loop.isStopped())
        {
            throw new SynodException(Reason.CLOSED, settings + " has stopped, and cannot confirm record " + sequence +
                (loop.failure() == null ? "" : ": " + loop.failure()), loop.failure());
        }
        if (isHandler)
        {
            throw new SynodException(Reason.MISUSE, "a handler must not wait for its own sink");
        }
        return false;
    }

    /**
     * Stops the sink after the current transaction, and waits until it has stopped. If the transaction takes longer
     * than the stall timeout, the connection is aborted. If a handler calls this method, it returns at once.
     */
    @Override
    public void close()
    {
        progress.isClosing = true;
        if (!loop.isOwnThread())
        {
            if (!loop.awaitStop(settings.stallTimeoutNs()))
            {
                offsets.abort();
            }
            loop.awaitCompletion();
        }
    }
}
