// SPDX-License-Identifier: Apache-2.0
package io.synod.messaging;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

import io.synod.MachineContext;
import io.synod.support.BackgroundLog;

/**
 * Delivers the messages in a replica's outbox to their target logs. It is active while the replica leads, and submits
 * the messages as an ordinary client would. Safety does not depend on the courier: the outbox contains only decided
 * messages and the targets drop duplicates, so two couriers may send at once.
 * <p>
 * It runs on a {@link CourierExecutor}, and has no timer while the outbox is empty.
 */
final class Courier
{
    /** The interval at which the courier checks for leadership, retries, and acknowledges deliveries in its own log. */
    static final long TICK_MS = 25;
    /**
     * The number of ticks between acknowledgements while little is delivered. An acknowledgement is costly, because it
     * is a command that all replicas apply.
     */
    private static final int TICKS_PER_ACKNOWLEDGEMENT = 8;
    /**
     * With up to this many links (one per target), the state machine's thread sends after each command. With more, the
     * background thread sends once for many commands, because sending iterates over all links.
     */
    private static final int MAX_LINKS_AT_ONCE = 64;
    private static final long DISCARD_ALARM_MS = 60_000;

    private final MachineContext context;
    private final CourierExecutor executor;
    private final OutboxState outbox;
    private final AtomicBoolean isWoken = new AtomicBoolean();
    private final AtomicBoolean isTicking = new AtomicBoolean();
    private final Map<OutboxQueue, CourierLink> links = new LinkedHashMap<>();
    private List<OutboxQueue> linked = List.of();
    private boolean isAcknowledging;
    private long ticks;
    private volatile boolean isClosed;
    private volatile String alarm;
    private long discards;
    /** Describes the last discarded messages, for the alarm. Null if none were discarded in the last minute. */
    private volatile String discarded;

    Courier(final MachineContext context, final OutboxState outbox)
    {
        this.context = context;
        this.outbox = outbox;
        executor = new CourierExecutor(context);
    }

    /** Called by the state machine's thread when the outbox has changed. */
    void wake()
    {
        if (!isWoken.get() && context.isLeader() && isWoken.compareAndSet(false, true))
        {
            if (outbox.queues().size() <= MAX_LINKS_AT_ONCE)
            {
                executor.execute(this::send);
            }
            else
            {
                executor.schedule(this::send, 0);
            }
        }
        keepTicking();
    }

    void close()
    {
        isClosed = true;
    }

    String alarm()
    {
        final String waiting = alarm;
        final String lost = discarded;
        return waiting == null ? lost : lost == null ? waiting : waiting + "; " + lost;
    }

    private void onDiscarded(final String what)
    {
        BackgroundLog.warn("log " + context.logName() + ": " + what);
        discarded = what;
        final long count = ++discards;
        executor.schedule(() -> discarded = count == discards ? null : discarded, DISCARD_ALARM_MS);
    }

    private void keepTicking()
    {
        if (!isTicking.get() && isTicking.compareAndSet(false, true))
        {
            executor.schedule(this::tick, TICK_MS);
        }
    }

    private void send()
    {
        isWoken.set(false);
        updateLinks();
        links.values().forEach(CourierLink::send);
    }

    /**
     * Creates links while this replica leads. A follower keeps none, because a link's reference into its queue would
     * keep acknowledged messages in memory.
     */
    @SuppressWarnings("ReferenceEquality")
    private void updateLinks()
    {
        final List<OutboxQueue> queues = isActive() ? outbox.queues() : List.of();
        if (queues != linked)
        {
            linked = queues;
            final Map<OutboxQueue, CourierLink> old = new LinkedHashMap<>(links);
            links.clear();
            for (final OutboxQueue queue : queues)
            {
                final CourierLink link = old.remove(queue);
                links.put(queue, link == null ? new CourierLink(context, executor, queue, this::onDiscarded) : link);
            }
            old.values().forEach(CourierLink::close);
        }
    }

    private boolean isActive()
    {
        return !isClosed && context.isLeader();
    }

    private void tick()
    {
        isTicking.set(false);
        if (!isClosed && (outbox.isPaused() ||
            outbox.queues().stream().anyMatch(queue -> queue.head().number < queue.releasedThrough())))
        {
            keepTicking();
        }
        updateLinks();
        links.values().forEach(CourierLink::tick);
        alarm = links.values().stream().map(CourierLink::alarm).filter(Objects::nonNull).findFirst().orElse(null);
        if (++ticks % TICKS_PER_ACKNOWLEDGEMENT == 0 || links.values().stream().anyMatch(CourierLink::hasSentMuch))
        {
            acknowledge();
        }
    }

    /**
     * Submits a command that removes the delivered messages from the outbox. While the outbox is paused, the command
     * only advances replicated time, so that the pause can expire.
     */
    private void acknowledge()
    {
        final List<CourierLink> due = links.values().stream().filter(CourierLink::isAheadOfOutbox).toList();
        if (isAcknowledging || !isActive() || due.isEmpty() && !outbox.isPaused())
        {
            return;
        }
        final byte[] command = Envelope.begin(Envelope.ACKNOWLEDGE).writeInt(context.logId())
            .writeAll(due, CourierLink::writeDelivered).toBytes();
        isAcknowledging = true;
        executor.whenComplete(CompletableFuture.completedFuture(context.logName())
            .thenCompose(context.logs()::logAsync)
            .thenCompose(log -> log.submitAsync(command)), (reply, failure) -> isAcknowledging = false);
    }
}
