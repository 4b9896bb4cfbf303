// SPDX-License-Identifier: Apache-2.0
package io.synod.messaging;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

import io.synod.LogPosition;
import io.synod.MachineKind;
import io.synod.ReplicatedStateMachine;
import io.synod.annotation.Internal;
import io.synod.recovery.copy.Finding;
import io.synod.recovery.copy.LogCopy;
import io.synod.recovery.copy.OfflineContext;

/**
 * Finds the {@link MessageLink}s between the surviving copies of logs, during recovery from the loss of a majority. It
 * makes three passes. The first finds the message numbers that each receiver has. The second replays each sender, to
 * find its outbox and the messages that a receiver lacks. The third rescans each receiver that is ahead of its sender.
 *
 * @hidden
 */
@SuppressWarnings("InvalidBlockTag")
@Internal
public final class MessageLinks
{
    /** The approximate heap overhead of a retained message. */
    private static final int OVERHEAD = 160;
    private static final ReplayedLog.AppliedHandler IGNORE = (batch, number, message, sequence) -> {};

    private final Map<Integer, LogCopy> byId = new TreeMap<>();
    private final Map<String, LogCopy> receivers = new TreeMap<>();
    private final Map<LogCopy, ReplayedLog> scanned = new HashMap<>();
    private final Map<LogCopy, MessagingWrapper> wrappers = new LinkedHashMap<>();
    private final List<MessageLink> links = new ArrayList<>();

    /** The heap left for retained messages. Messages that do not fit are reported as unreadable. */
    private long heapLeft;

    /** Replays the copies, and reports the senders whose state machine cannot be replayed. It appends nothing. */
    public MessageLinks(
        final Collection<? extends LogCopy> copies,
        final Map<String, MachineKind> kinds,
        final Consumer<Finding> report)
    {
        this(copies, kinds, report, Runtime.getRuntime().maxMemory());
    }

    /** Retains messages in a quarter of {@code heapBytes}. */
    public MessageLinks(
        final Collection<? extends LogCopy> copies,
        final Map<String, MachineKind> kinds,
        final Consumer<Finding> report,
        final long heapBytes)
    {
        heapLeft = heapBytes / 4;
        copies.forEach(copy -> byId.put(copy.id(), copy));
        copies.stream().filter(copy -> Messaging.hasOutbox(copy.options()) || AtomicAppender.isTarget(copy.options()))
            .forEach(copy -> receivers.put(copy.name(), copy));
        receivers.values().forEach(copy -> scanned.put(copy, ReplayedLog.scan(copy, IGNORE)));
        receivers.values().stream().filter(copy -> Messaging.hasOutbox(copy.options()))
            .forEach(copy -> addLinksOf(copy, kinds.get(copy.options().machine().orElseThrow()), report));
        final Map<LogCopy, Map<Integer, MessageLink>> ahead = new LinkedHashMap<>();
        links.stream().filter(link -> link.received > link.acknowledged).forEach(
            link -> ahead.computeIfAbsent(link.target, target -> new HashMap<>()).put(link.sender().id(), link));
        ahead.forEach(this::readApplied);
    }

    /** Returns all links, in the order of their senders' and targets' names. */
    public List<MessageLink> all()
    {
        return List.copyOf(links);
    }

    /** Whether some messages count as unreadable only because the heap is too small for them. */
    public boolean exceedHeap()
    {
        return heapLeft < 0;
    }

    /** Returns the state machine at the end of a copy; empty if the log has no outbox, or cannot be replayed. */
    public Optional<MessagingMachine> machineOf(final LogCopy copy)
    {
        return Optional.ofNullable(wrappers.get(copy)).map(wrapper -> wrapper.machine);
    }

    /** Calls {@code messages} with each message from a sender that a copy has applied since its snapshot. */
    public static void forEachApplied(final LogCopy copy, final String sender, final Consumer<byte[]> messages)
    {
        ReplayedLog.scan(copy, (batch, number, message, sequence) ->
        {
            if (batch.sender().equals(sender))
            {
                messages.accept(message);
            }
        });
    }

    /** Makes a copy deliver a message to its state machine, by appending a command. The message gets no number. */
    public static void inject(final LogCopy target, final String sender, final byte[] message)
    {
        target.append(Envelope.begin(Envelope.INJECT).writeText(sender).writeBytes(message).toBytes());
    }

    private void addLinksOf(final LogCopy sender, final MachineKind kind, final Consumer<Finding> report)
    {
        final Map<String, MessageLink> byTarget = new TreeMap<>();
        ReplayedLog replayed = scanned.get(sender);
        try
        {
            replayed = replay(sender, kind, byTarget);
            wrappers.put(sender, replayed.wrapper);
        }
        catch (final RuntimeException ex)
        {
            report.accept(new Finding(Finding.Kind.UNCHECKED, sender.name(), "the state machine of log " +
                sender.name() + " cannot be replayed, so only the numbers of its messages are checked: " +
                ex.getMessage()));
            byTarget.clear();
        }
        for (final OutboxQueue queue : replayed.wrapper.outbox.queues())
        {
            final MessageLink link = linkOf(sender, queue.target, byTarget);
            link.acknowledged = queue.head().number;
            link.sent = queue.lastNumber();
            for (OutboxQueue.Item item = queue.head().next; item != null; item = item.next)
            {
                link.sentMessages.put(item.number, item.message);
            }
        }
        if (!wrappers.containsKey(sender))
        {
            replayed.acknowledged.forEach((target, number) ->
            {
                final MessageLink link = linkOf(sender, target, byTarget);
                link.acknowledged = Math.max(link.acknowledged, number);
                link.sent = Math.max(link.sent, number);
                link.sentMessages.clear();
            });
        }
        receivers.values().stream().filter(target -> scanned.get(target).received.containsKey(sender.id()))
            .forEach(target -> linkOf(sender, target.name(), byTarget));
        for (final MessageLink link : byTarget.values())
        {
            link.isExact = wrappers.containsKey(sender);
            link.received = link.target == null ? link.acknowledged : link.received;
            links.add(link);
        }
    }

    private ReplayedLog replay(final LogCopy sender, final MachineKind kind, final Map<String, MessageLink> byTarget)
    {
        final ReplicatedStateMachine machine = kind == null ? null : kind.create(new OfflineContext(sender));
        if (!(machine instanceof MessagingWrapper))
        {
            throw new IllegalStateException("the kind " + sender.options().machine().orElseThrow() + (kind == null ?
                " is not a service provider on the class path" : " wraps the result of Messaging.host"));
        }
        final BiConsumer<String, OutboxQueue.Item> keepIfMissed = (target, item) ->
        {
            final MessageLink link = linkOf(sender, target, byTarget);
            if (link.target != null && !link.target.isShortened() && item.number > link.received && fits(item.message))
            {
                link.sentMessages.put(item.number, item.message);
            }
        };
        return new ReplayedLog(sender, machine, IGNORE, keepIfMissed, byTarget::remove);
    }

    private MessageLink linkOf(final LogCopy sender, final String target, final Map<String, MessageLink> byTarget)
    {
        return byTarget.computeIfAbsent(target, name ->
        {
            final MessageLink link = new MessageLink(sender, name, receivers.get(name));
            link.received = link.target == null ? 0 : scanned.get(link.target).received.getOrDefault(sender.id(), 0L);
            return link;
        });
    }

    private void readApplied(final LogCopy target, final Map<Integer, MessageLink> bySender)
    {
        ReplayedLog.scan(target, (batch, number, message, sequence) ->
        {
            final MessageLink link = bySender.get(batch.senderId());
            if (link != null && number > link.acknowledged && fits(message))
            {
                link.appliedMessages.put(number, message);
                link.appliedSequences.put(number, sequence);
            }
        });
    }

    private boolean fits(final byte[] message)
    {
        heapLeft -= OVERHEAD + message.length;
        return heapLeft >= 0;
    }

    /**
     * Moves each position of an atomic appender that lies beyond the end of its log back to that end. Returns the
     * resulting positions of all appenders, by name.
     */
    public Map<String, List<LogPosition>> repairPositions(final Consumer<Finding> report)
    {
        final Map<String, List<LogPosition>> repaired = new HashMap<>();
        wrappers.forEach((copy, wrapper) ->
        {
            if (wrapper.machine instanceof AppenderMachine appender)
            {
                if (wrapper.outbox.isPaused())
                {
                    // Resume the appender, which a backup had paused. While it is paused, it rejects batches.
                    copy.append(Envelope.begin(Envelope.RELEASE).writeLong(wrapper.outbox.pausedBy()).toBytes());
                }
                appender.positions().forEach((name, position) -> repaired
                    .computeIfAbsent(name, absent -> new ArrayList<>())
                    .add(repairPosition(copy, name, position, report)));
            }
        });
        return repaired;
    }

    private LogPosition repairPosition(
        final LogCopy appender, final String name, final LogPosition position, final Consumer<Finding> report)
    {
        final LogCopy source = byId.get(position.logId());
        if (source != null && position.nextSequence() > source.lastSequence() + 1)
        {
            final LogPosition end = endOf(source);
            appender.append(new AtomicBatch().moveOffset(name, position, end).toBytes());
            report.accept(new Finding(Finding.Kind.OFFSET, appender.name(), "appender " + appender.name() +
                " had processed lost commands of log " + source.name() + ". Its position '" + name +
                "' was moved back from " + position.nextSequence() + " to " + end.nextSequence() + "."));
            return end;
        }
        return position;
    }

    /** The time is unknown if the log retains no command. */
    private static LogPosition endOf(final LogCopy log)
    {
        final long[] lastNs = {LogPosition.UNKNOWN_TIME};
        log.read((sequence, timeNs, sessionId, buffer, offset, length) -> lastNs[0] = timeNs);
        return new LogPosition(log.id(), log.lastSequence() + 1, lastNs[0]);
    }
}
