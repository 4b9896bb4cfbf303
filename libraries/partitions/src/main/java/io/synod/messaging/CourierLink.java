// SPDX-License-Identifier: Apache-2.0
package io.synod.messaging;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.synod.Consistency;
import io.synod.LogInfo;
import io.synod.MachineContext;
import io.synod.OrderedLog;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.support.FieldWriter;

/**
 * The part of a {@link Courier} that sends one outbox queue to its target log, in batches. The link first asks the
 * target what it has received. If the target's state machine does not understand that query, the link sends it no
 * commands. After any failure, the link starts again at the next tick.
 * <p>
 * No access check restricts a courier, so the courier of an {@link AtomicAppender} itself checks that the catalog lists
 * a log as the appender's target. Messages for a dropped log are discarded by acknowledging them.
 */
final class CourierLink
{
    private static final int BATCH_LENGTH = 32 << 10;
    /** The maximum number of batches in flight. It is small, so that batches grow under load. */
    private static final int MAX_IN_FLIGHT = 2;
    /** The limit for an atomic appender, whose commands are sent singly so that each gets its own sequence. */
    private static final int MAX_SINGLES_IN_FLIGHT = 512;
    private static final long ALARM_TICKS = 5_000 / Courier.TICK_MS;
    private static final long LOOKUP_TICKS = 10_000 / Courier.TICK_MS;
    /** The delay before a dropped target's messages are discarded. An operator can recreate the target meanwhile. */
    private static final long DISCARD_TICKS = 300_000 / Courier.TICK_MS;
    private static final int MAX_PAUSE_TICKS = 40;

    private final MachineContext context;
    private final CourierExecutor executor;
    private final Consumer<String> onDiscarded;
    private final boolean isAppender;
    private final OutboxQueue queue;
    private final int batchLength;
    private final int maxInFlight;
    /** The target's log; null until it has responded to the first query. */
    private OrderedLog target;
    /** The last message that was sent; null while {@link #target} is null. */
    private OutboxQueue.Item sent;
    private long delivered;
    /** The bytes sent since the last acknowledgement. */
    private long sentBytes;
    private int inFlight;
    /** Increases with each failure, so that responses to earlier requests can be ignored. */
    private int round;
    private int failures;
    private int pauseTicks;
    private long stalledTicks;
    /** The value of {@link #stalledTicks} when the target was first missing from the catalog; 0 if it is present. */
    private long missingSinceTicks;
    private String lastFailure;
    private boolean wasConnected;
    private boolean isLookingUp;

    CourierLink(
        final MachineContext context,
        final CourierExecutor executor,
        final OutboxQueue queue,
        final Consumer<String> onDiscarded)
    {
        this.onDiscarded = onDiscarded;
        this.context = context;
        this.executor = executor;
        this.queue = queue;
        isAppender = context.options().machine().orElse("").equals(AppenderMachine.KIND);
        batchLength = isAppender ? 0 : BATCH_LENGTH;
        maxInFlight = isAppender ? MAX_SINGLES_IN_FLIGHT : MAX_IN_FLIGHT;
    }

    void tick()
    {
        stalledTicks = delivered() < queue.releasedThrough() ? stalledTicks + 1 : 0;
        missingSinceTicks = stalledTicks < LOOKUP_TICKS ? 0 : missingSinceTicks;
        pauseTicks = Math.max(0, pauseTicks - 1);
        // Unlike an appender, an ordinary sender may address a log before that log is created.
        final boolean hasExisted = isAppender || wasConnected || delivered() > 0;
        if (hasExisted && !isLookingUp && stalledTicks >= LOOKUP_TICKS && stalledTicks % MAX_PAUSE_TICKS == 0)
        {
            discardIfDropped();
        }
        send();
    }

    /**
     * Discards the messages if the catalog shows that the target was dropped or replaced. The messages for a target
     * that has merely failed are kept, because it must receive them when it recovers.
     */
    private void discardIfDropped()
    {
        final long through = queue.releasedThrough();
        isLookingUp = true;
        executor.whenComplete(lookUp(), (found, failure) ->
        {
            isLookingUp = false;
            if (failure != null)
            {
                return;
            }
            missingSinceTicks = found.isPresent() ? 0 : missingSinceTicks == 0 ? stalledTicks : missingSinceTicks;
            final boolean mustDiscard =
                found.isPresent() ? !isReceiver(found) : stalledTicks - missingSinceTicks >= DISCARD_TICKS;
            if (mustDiscard && through > delivered())
            {
                onDiscarded.accept(through - delivered() + " messages to log " + queue.target + " were discarded, " +
                    "because " + (found.isEmpty() ? "it was dropped" : "the log of that name does not accept them"));
                onDelivered(through);
            }
        });
    }

    private CompletableFuture<Optional<LogInfo>> lookUp()
    {
        return CompletableFuture.completedFuture(queue.target).thenCompose(name -> context.logs().find(name));
    }

    private boolean isReceiver(final Optional<LogInfo> found)
    {
        return found.map(LogInfo::options).filter(options ->
            isAppender ? TargetCheck.accepts(options, context.logName()) : Messaging.hasOutbox(options)).isPresent();
    }

    /**
     * Checks that an opened log is a target of this appender. The lookup comes after the opening, so it describes that
     * log or a newer one, and never an older one.
     */
    private CompletableFuture<OrderedLog> checked(final OrderedLog log)
    {
        return !isAppender ? CompletableFuture.completedFuture(log) : lookUp().thenApply(found ->
        {
            if (!isReceiver(found))
            {
                throw new SynodException(Reason.REJECTED, "it was not created with this appender's targetOptions");
            }
            return log;
        });
    }

    void send()
    {
        if (target == null)
        {
            if (inFlight == 0 && pauseTicks == 0 && delivered() < queue.releasedThrough())
            {
                connect();
            }
            return;
        }
        final long releasedThrough = queue.releasedThrough();
        while (sent.number < Math.min(delivered(), releasedThrough))
        {
            sent = sent.next;
        }
        while (inFlight < maxInFlight && sent.number < releasedThrough)
        {
            sendBatch(releasedThrough);
        }
    }

    private void connect()
    {
        final byte[] query =
            Envelope.begin(Envelope.RECEIVED).writeInt(context.logId()).writeText(context.logName()).toBytes();
        // Open the log on the background thread: opening may start the client, and must not block a state machine.
        request(() -> CompletableFuture.completedFuture(queue.target)
            .thenComposeAsync(context.logs()::logAsync, context.executor()).thenCompose(this::checked)
            .thenCompose(log -> log.queryAsync(query, Consistency.LINEARIZABLE)
                .thenApply(reply -> Map.entry(log, Envelope.resultOf(reply)))),
            found ->
            {
                wasConnected = true;
                target = found.getKey();
                sent = queue.head();
                onDelivered(found.getValue());
            });
    }

    private void sendBatch(final long releasedThrough)
    {
        final FieldWriter out = Envelope.begin(Envelope.DELIVER).writeInt(context.logId()).writeText(context.logName())
            .writeLong(delivered()).writeLong(sent.number + 1);
        final List<byte[]> messages = new ArrayList<>();
        int length = 0;
        while (sent.number < releasedThrough && (length == 0 || length + sent.next.message.length <= batchLength))
        {
            sent = sent.next;
            messages.add(sent.message);
            length += Integer.BYTES + sent.message.length;
        }
        final byte[] command = out.writeAll(messages, (message, to) -> to.writeBytes(message)).toBytes();
        final long last = sent.number;
        sentBytes += length;
        request(() -> target.submitAsync(command).thenApply(Envelope::resultOf), received ->
        {
            if (received < last)
            {
                startOver("an earlier batch was lost");
            }
            else
            {
                failures = 0;
                onDelivered(received);
            }
        });
    }

    private <T> void request(final Supplier<CompletableFuture<T>> request, final Consumer<T> onResult)
    {
        final int requestRound = round;
        inFlight++;
        final CompletableFuture<T> response = CompletableFuture.completedFuture(request).thenCompose(Supplier::get);
        executor.whenComplete(response, (result, failure) ->
        {
            if (requestRound != round)
            {
                return;
            }
            inFlight--;
            if (failure == null)
            {
                onResult.accept(result);
            }
            else
            {
                startOver((failure.getCause() == null ? failure : failure.getCause()).getMessage());
            }
        });
    }

    private void onDelivered(final long number)
    {
        if (number > delivered)
        {
            delivered = number;
            stalledTicks = 0;
            lastFailure = null;
        }
        send();
    }

    private void startOver(final String why)
    {
        close();
        lastFailure = why;
        failures = Math.min(failures + 1, MAX_PAUSE_TICKS);
        pauseTicks = failures;
    }

    void close()
    {
        round++;
        inFlight = 0;
        target = null;
        sent = null;
    }

    private long delivered()
    {
        return Math.max(delivered, queue.head().number);
    }

    boolean isAheadOfOutbox()
    {
        return Math.min(delivered, queue.releasedThrough()) > queue.head().number;
    }

    /** Returns whether the outbox might fill up unless the delivered messages are acknowledged soon. */
    boolean hasSentMuch()
    {
        return sentBytes >= BATCH_LENGTH;
    }

    void writeDelivered(final FieldWriter out)
    {
        sentBytes = 0;
        out.writeText(queue.target).writeLong(delivered);
    }

    /** Returns the alarm text; null unless messages have been waiting for several seconds. */
    String alarm()
    {
        return stalledTicks < ALARM_TICKS ? null : queue.releasedThrough() - delivered() + " messages wait for log " +
            queue.target + ": " + (missingSinceTicks > 0 ? "it was dropped. They are discarded unless it is created " +
            "again within five minutes of that" :
            lastFailure == null ? "it does not respond, and may have no quorum" : lastFailure);
    }
}
