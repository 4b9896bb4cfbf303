// SPDX-License-Identifier: Apache-2.0
package io.synod.messaging;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

import io.synod.CommandHandler;
import io.synod.LogInfo;
import io.synod.LogOptions;
import io.synod.LogPosition;
import io.synod.MachineContext;
import io.synod.MachineKind;
import io.synod.NamedLogs;
import io.synod.OrderedLog;
import io.synod.ReplicatedStateMachine;
import io.synod.SynodException;
import io.synod.annotation.Internal;
import io.synod.failure.Reason;
import io.synod.messaging.codec.FieldReader;

/**
 * Appends to several logs or partitions atomically: all commands of a batch appear, each once, or none does. A batch
 * can also move a consumer's offset, which gives exactly-once processing from topic to topic.
 * <pre>{@code
 * AtomicAppender appender = AtomicAppender.open(client.logs(), "billing").join();
 * Topic invoices = topics.create("invoices", 8, appender.targetOptions(LogOptions.defaults())).join();
 *
 * EncodedRecord invoice = invoices.producer(codec).encode(key, value, Map.of());
 * boolean isAppended = appender.append(new AtomicBatch()
 *     .add(invoice.log(), invoice.command())
 *     .moveOffset("orders/" + order.partition(), stored, order.logPosition())).join();
 * }</pre>
 * Here {@code stored} is the consumer's position as stored by the appender. Whenever the consumer gains a partition or
 * an append returns false, the consumer reads that position with {@link #position}, and seeks to it.
 * <p>
 * An appender is a named log. A batch is committed once it is in that log, whose leader then delivers the commands,
 * even if the client or a member crashes. Readers never see an aborted command, but may see one log's command before
 * another's.
 * <p>
 * <b>Targets</b>, the logs that receive the commands, must be created with {@link #targetOptions}; they also accept
 * ordinary appends. Readers need no change, but must have {@code synod-partitions} on their class path. The sequences
 * that they see may have gaps.
 * <p>
 * <b>Rights.</b> A client needs {@code append} and {@code read} for the appender's log, and for each target of
 * its batches. Otherwise the batch fails with {@link Reason#NOT_PERMITTED}, and nothing has changed.
 * <p>
 * This class is thread-safe, and need not be closed. It keeps working after a restore from a backup, but not after its
 * log was dropped. Members need the artifact {@code synod-partitions}.
 */
public final class AtomicAppender
{
    /** The total size of undelivered commands above which batches wait: 32 MiB, or less if heap is short. */
    public static final int MAX_UNDELIVERED = 32 << 20;

    private final NamedLogs logs;
    private final String name;
    private final AppenderLink link;
    private final TargetCheck targetCheck;
    private final Map<String, Arrivals> arrivals = new ConcurrentHashMap<>();

    private AtomicAppender(final NamedLogs logs, final LogInfo info, final OrderedLog log)
    {
        this.logs = logs;
        name = info.name();
        link = new AppenderLink(logs, info, log);
        targetCheck = new TargetCheck(logs, name);
    }

    /**
     * Opens an appender, and creates its log if it does not exist.
     *
     * @param logs the named logs of a client or node.
     * @param name the name of the appender's log.
     * @return a future that fails with {@link Reason#LOG_EXISTS} if the log exists and is not an appender's.
     */
    public static CompletableFuture<AtomicAppender> open(final NamedLogs logs, final String name)
    {
        return logs.find(name)
            .thenCompose(found -> found.map(CompletableFuture::completedFuture)
                .orElseGet(() -> logs.createOrFind(name, Messaging.options(AppenderMachine.KIND))))
            .thenCompose(info -> info.options().machine().equals(Optional.of(AppenderMachine.KIND)) ?
                logs.logAsync(name) : CompletableFuture.failedFuture(new SynodException(
                    Reason.LOG_EXISTS, "log " + name + " exists, and is not an atomic appender: use another name")))
            // Look the log up again, because it may get another id while it is being created.
            .thenCompose(log -> logs.find(name).thenApply(found -> new AtomicAppender(logs, found.orElseThrow(() ->
                new SynodException(Reason.NO_SUCH_LOG, "log " + name + " was dropped: open it again")), log)));
    }

    /**
     * Returns the name of the appender's log.
     *
     * @return the name that was passed to {@link #open}.
     */
    public String name()
    {
        return name;
    }

    /**
     * Returns the options for a log or topic that this appender, and no other, may append to.
     *
     * @param base the other options, without a state machine. Unless they set a retention, all commands are kept.
     */
    public LogOptions targetOptions(final LogOptions base)
    {
        if (base.machine().isPresent())
        {
            throw new IllegalArgumentException(
                "the target of an atomic append cannot have a state machine of its own: use Messaging instead");
        }
        return TargetRetention.stored(base.withMachine(TargetMachine.KIND).withProperty(TargetMachine.APPENDER, name));
    }

    /** Returns whether a log was created with {@link #targetOptions}. */
    public static boolean isTarget(final LogOptions options)
    {
        return options.machine().equals(Optional.of(TargetMachine.KIND));
    }

    /**
     * Returns a handler for one subscription to a target. It passes ordinary commands on unchanged. The commands of
     * atomic appends are stored in envelopes: the handler unwraps them, and skips duplicates. At the first envelope it
     * queries the target, and waits at most 30 seconds. If the query fails, the subscription's poll throws {@link
     * SynodException} and can be repeated. The subscriptions of clients and nodes wrap their handlers automatically,
     * and wrapping twice is harmless.
     *
     * @param target  the log that is subscribed to.
     * @param handler receives the commands.
     */
    public static CommandHandler unwrap(final OrderedLog target, final CommandHandler handler)
    {
        Objects.requireNonNull(target, "target must not be null");
        Objects.requireNonNull(handler, "handler must not be null");
        return new TargetReader(sequence -> TargetReader.ask(target, sequence), handler);
    }

    /**
     * Appends a batch. Batches that are in flight together may take effect in any order. Like {@link
     * OrderedLog#append}, the future has no timeout. It also waits while a target has no quorum, and while the
     * undelivered commands reach {@link MessageOutbox#CAPACITY} bytes for one target or {@link #MAX_UNDELIVERED} for
     * all together.
     * <p>
     * This method first looks the targets up. If one is missing, or is not a target of this appender, the future fails
     * with {@link Reason#NO_SUCH_LOG} or {@link Reason#REJECTED}, and nothing has changed.
     *
     * @param batch the batch, which may be changed once this method returns.
     * @return true once all commands are in their logs; false if an offset did not have the expected value, in which
     *     case nothing has changed. After a failure that is not {@linkplain SynodException#isRetrySafe safe to retry},
     *     the batch may be committed; a batch that moves an offset is still safe to repeat.
     */
    public CompletableFuture<Boolean> append(final AtomicBatch batch)
    {
        return link.track(() -> resolveAndSubmit(batch));
    }

    private CompletableFuture<Boolean> resolveAndSubmit(final AtomicBatch batch)
    {
        if (batch.bareSequences.isEmpty())
        {
            return submit(batch.toBytes(), batch.targets());
        }
        final AtomicBatch copy = batch.copy();
        final Map<String, CompletableFuture<StoredPosition>> stored = new LinkedHashMap<>();
        copy.bareSequences.keySet().forEach(offset -> stored.put(offset, StoredPosition.read(link, offset)));
        return CompletableFuture.allOf(stored.values().toArray(CompletableFuture<?>[]::new)).thenCompose(all ->
        {
            stored.forEach((offset, position) -> copy.expect(offset, position.join()));
            return submit(copy.toBytes(), copy.targets());
        });
    }

    private CompletableFuture<Boolean> submit(final byte[] command, final List<String> targets)
    {
        return targetCheck.idsOf(targets).thenCompose(ids -> link.send(log ->
            log.submitAsync(command).thenApply(reply -> Map.entry(log, new FieldReader(reply)))).thenCompose(sent ->
            {
                final FieldReader reply = sent.getValue();
                return switch (reply.readByte())
                {
                    case AppenderMachine.DONE -> awaitAll(sent.getKey(), reply, ids);
                    case AppenderMachine.CONFLICT -> CompletableFuture.completedFuture(false);
                    case AppenderMachine.BUSY ->
                        link.awaitSpace(reply.readText()).thenCompose(ready -> submit(command, targets));
                    case AppenderMachine.FORBIDDEN ->
                        CompletableFuture.failedFuture(new SynodException(Reason.NOT_PERMITTED, reply.readText()));
                    default -> CompletableFuture.failedFuture(new SynodException(Reason.REJECTED, reply.readText()));
                };
            }));
    }

    private CompletableFuture<Boolean> awaitAll(
        final OrderedLog sender, final FieldReader reply, final Map<String, Integer> ids)
    {
        final int senderId = reply.readInt();
        return CompletableFuture.allOf(reply.readAll(in -> arrivals.compute(in.readText(), (target, known) ->
            known != null && known.isFor(ids.get(target), sender) ? known :
            new Arrivals(logs, target, ids.get(target), sender, senderId)).await(in.readLong()))
            .toArray(CompletableFuture<?>[]::new)).handle((arrived, failure) ->
            {
                if (failure != null)
                {
                    throw SynodException.unsafeToRetry(Reason.RESULT_LOST, "the batch is committed, but its " +
                        "delivery was not confirmed: " + failure.getCause().getMessage(), failure.getCause());
                }
                return true;
            });
    }

    /**
     * Reads an offset that batches have moved.
     *
     * @param offsetName as in {@link AtomicBatch#moveOffset(String, long, long)}.
     * @return its value; 0 if it has never been moved.
     */
    public CompletableFuture<Long> offset(final String offsetName)
    {
        AtomicBatch.checkOffsetName(offsetName);
        return link.offset(offsetName);
    }

    /**
     * Reads a position that batches have moved. Pass it to {@code Assignment.seek} or
     * {@link io.synod.Start#position(LogPosition)}, which check that it belongs to the log.
     *
     * @param offsetName as in {@link AtomicBatch#moveOffset(String, LogPosition, LogPosition)}.
     * @return the position. It is a bare sequence, which identifies no log, if the offset was last moved as a number.
     *     It is sequence 1 if the offset has never been moved.
     */
    public CompletableFuture<LogPosition> position(final String offsetName)
    {
        AtomicBatch.checkOffsetName(offsetName);
        return StoredPosition.read(link, offsetName).thenApply(stored -> stored.toPosition(offsetName));
    }

    /** The state machine of appenders. Members find it automatically; a simulation needs an instance. */
    public static final class AppenderKind implements MachineKind
    {
        @Override
        public String name()
        {
            return AppenderMachine.KIND;
        }

        @Override
        public ReplicatedStateMachine create(final MachineContext context)
        {
            return new MessagingWrapper(context, outbox -> new AppenderMachine(context.logId(), outbox));
        }
    }

    /** The state machine of targets. Members find it automatically; a simulation needs an instance. */
    public static final class TargetKind implements MachineKind
    {
        @Override
        public String name()
        {
            return TargetMachine.KIND;
        }

        @Override
        public ReplicatedStateMachine create(final MachineContext context)
        {
            return new TargetMachine(context.options().property(TargetMachine.APPENDER).orElse(""));
        }

        @Override
        public CommandHandler reader(final OrderedLog log, final CommandHandler handler)
        {
            return unwrap(log, handler);
        }

        /**
         * Part of the service-provider interface.
         *
         * @hidden
         */
        @SuppressWarnings("InvalidBlockTag")
        @Internal
        @Override
        public boolean keepsCommands()
        {
            return true;
        }
    }
}
