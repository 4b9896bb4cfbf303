// SPDX-License-Identifier: Apache-2.0
package io.synod.messaging;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;

import io.synod.ReplicatedStateMachine;
import io.synod.Versioned;
import io.synod.messaging.codec.FieldReader;
import io.synod.messaging.codec.MalformedException;
import io.synod.recovery.copy.LogCopy;
import io.synod.recovery.copy.OfflineContext;

/**
 * Replays a surviving copy of a log for {@code synod recover}. It reports the messages that the log applies and the
 * messages that leave its outbox, so that {@link MessageLinks} can compare each sender with its targets.
 */
final class ReplayedLog implements ReplicatedStateMachine
{
    /** Receives each message that the log applies, with the sequence of the command that delivered it. */
    interface AppliedHandler
    {
        void onApplied(Batch batch, long number, byte[] message, long sequence);
    }

    /** Stands in for the application's state machine when only the messages' sequence numbers are needed. */
    private static final class Ignoring implements MessagingMachine
    {
        @Override
        public void onCommand(final Command command, final Reply reply)
        {
        }

        @Override
        public void onMessage(final String sender, final byte[] message, final long timeNs)
        {
        }

        @Override
        public void restore(final InputStream in) throws IOException
        {
            in.transferTo(OutputStream.nullOutputStream());
        }

        @Override
        public void versionParts(final ObjLongConsumer<Versioned> parts)
        {
            // Without parts, every activation is ignored.
        }
    }

    /** The number of the last message applied, by the id of the sender. */
    final Map<Integer, Long> received;
    /** The replayed state machine; null for a target of atomic appends, which has no outbox. */
    final MessagingWrapper wrapper;
    /**
     * The number of the last acknowledged message, by target. The outbox cannot provide these numbers after a {@link
     * #scan}, which runs without the application and so leaves the outbox empty.
     */
    final Map<String, Long> acknowledged = new HashMap<>();

    private final LogCopy copy;
    private final ReplicatedStateMachine machine;
    private final AppliedHandler applied;
    private final BiConsumer<String, OutboxQueue.Item> removed;
    private final Consumer<String> renumbered;

    /**
     * Replays a copy into a state machine.
     *
     * @param removed    is called for each message that an acknowledgement removes from the outbox, with its target.
     * @param renumbered receives each target whose messages an earlier recovery has renumbered.
     */
    ReplayedLog(
        final LogCopy copy,
        final ReplicatedStateMachine machine,
        final AppliedHandler applied,
        final BiConsumer<String, OutboxQueue.Item> removed,
        final Consumer<String> renumbered)
    {
        this.copy = copy;
        this.machine = machine;
        this.applied = applied;
        this.removed = removed;
        this.renumbered = renumbered;
        wrapper = machine instanceof MessagingWrapper found ? found : null;
        received = wrapper != null ? wrapper.received : ((TargetMachine)machine).received;
        copy.replay(this);
    }

    /** Replays a receiving log without the application's state machine. */
    static ReplayedLog scan(final LogCopy copy, final AppliedHandler applied)
    {
        final ReplicatedStateMachine machine = AtomicAppender.isTarget(copy.options()) ?
            new TargetMachine(copy.options().property(TargetMachine.APPENDER).orElse("")) :
            new MessagingWrapper(new OfflineContext(copy), outbox -> new Ignoring());
        return new ReplayedLog(copy, machine, applied, (target, item) -> {}, target -> {});
    }

    @Override
    public void onCommand(final Command command, final Reply reply)
    {
        final Runnable afterwards = prepare(command);
        machine.onCommand(command, reply);
        afterwards.run();
    }

    /** Captures the state before a command, and returns the action that reports what the command has changed. */
    private Runnable prepare(final Command command)
    {
        if (Envelope.isEnvelope(command.buffer(), command.offset(), command.length()))
        {
            try
            {
                return prepare(Envelope.open(command.buffer(), command.offset(), command.length()), command.sequence());
            }
            catch (final MalformedException ex)
            {
                // The state machine rejects it too.
            }
        }
        return () -> {};
    }

    private Runnable prepare(final FieldReader in, final long sequence)
    {
        final int kind = in.readByte();
        if (kind == Envelope.DELIVER)
        {
            final Batch batch = Batch.read(in);
            final long before = Math.max(received.getOrDefault(batch.senderId(), 0L), batch.acknowledged());
            return () -> onDelivered(batch, before, sequence);
        }
        if (wrapper != null && kind == Envelope.ACKNOWLEDGE && in.readInt() == copy.id())
        {
            final Map<String, Long> numbers = new HashMap<>();
            in.readAll(from -> numbers.put(from.readText(), from.readLong()));
            final Map<OutboxQueue, OutboxQueue.Item> heads = new HashMap<>();
            wrapper.outbox.queues().forEach(queue -> heads.put(queue, queue.head()));
            return () -> onAcknowledged(numbers, heads);
        }
        if (wrapper != null && kind == Envelope.RENUMBER)
        {
            final String target = in.readText();
            acknowledged.remove(target);
            renumbered.accept(target);
        }
        return () -> {};
    }

    private void onDelivered(final Batch batch, final long before, final long sequence)
    {
        for (long number = before + 1; number <= received.getOrDefault(batch.senderId(), 0L); number++)
        {
            applied.onApplied(batch, number, batch.messages().get((int)(number - batch.firstNumber())), sequence);
        }
    }

    private void onAcknowledged(final Map<String, Long> numbers, final Map<OutboxQueue, OutboxQueue.Item> heads)
    {
        if (!wrapper.outbox.isPaused())
        {
            numbers.forEach((target, number) -> acknowledged.merge(target, number, Math::max));
        }
        heads.forEach((queue, before) ->
        {
            for (OutboxQueue.Item item = before; item.number < queue.head().number; item = item.next)
            {
                removed.accept(queue.target, item.next);
            }
        });
    }

    @Override
    public void onStart(final Timers timers)
    {
        machine.onStart(timers);
    }

    @Override
    public void versionParts(final ObjLongConsumer<Versioned> parts)
    {
        machine.versionParts(parts);
    }

    @Override
    public boolean onTimerSkipped(final long timerId)
    {
        return machine.onTimerSkipped(timerId);
    }

    @Override
    public void onTimer(final long timerId, final long timeNs)
    {
        machine.onTimer(timerId, timeNs);
    }

    @Override
    public void onRestored(final long timeNs)
    {
        machine.onRestored(timeNs);
    }

    @Override
    public void restore(final InputStream in) throws IOException
    {
        machine.restore(in);
    }
}
