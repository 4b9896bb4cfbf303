// SPDX-License-Identifier: Apache-2.0
package io.synod.messaging;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

import io.synod.ReplicatedStateMachine;
import io.synod.messaging.codec.FieldReader;
import io.synod.messaging.codec.MalformedException;
import io.synod.recovery.copy.LogCopy;
import io.synod.recovery.copy.OfflineContext;

/** Replays a copy of a log, and reports the messages that the log applies and the messages that leave its outbox. */
final class ReplayedLog implements ReplicatedStateMachine
{
    /** Receives the messages that a replay encounters. */
    interface Listener
    {
        default void onApplied(final Batch batch, final long number, final long sequence)
        {
            // Not every replay needs these.
        }

        default void onAcknowledged(final String target, final OutboxQueue.Item item)
        {
            // Not every replay needs these.
        }

        /** Called where an earlier recovery has renumbered the messages for this target. */
        default void onRenumbered(final String target)
        {
            // Not every replay needs these.
        }
    }

    /** Stands in for the application's state machine, so that only the numbers of messages are replayed. */
    private static final class Ignoring implements MessagingMachine
    {
        @Override
        public void onCommand(final Command command, final Reply reply)
        {
            // Ignored.
        }

        @Override
        public void onMessage(final String sender, final byte[] message, final long timeNs)
        {
            // Ignored.
        }

        @Override
        public void restore(final InputStream in) throws IOException
        {
            in.transferTo(OutputStream.nullOutputStream());
        }
    }

    /** Null for a target of atomic appends, which has no outbox. */
    final MessagingWrapper host;
    /**
     * The last acknowledged number by target. It is tracked here because the outbox is not filled if the application's
     * state machine is not replayed.
     */
    final Map<String, Long> acknowledged = new HashMap<>();

    private final LogCopy copy;
    private final ReplicatedStateMachine machine;
    private final Supplier<Map<Integer, Long>> received;
    private final Listener listener;

    private ReplayedLog(final LogCopy copy, final ReplicatedStateMachine machine, final Listener listener)
    {
        this.copy = copy;
        this.machine = machine;
        this.listener = listener;
        host = machine instanceof MessagingWrapper found ? found : null;
        received = host != null ? host::received : ((TargetMachine)machine)::received;
    }

    static boolean isReceiver(final LogCopy copy)
    {
        return Messaging.hasOutbox(copy.options()) || AtomicAppender.isTarget(copy.options());
    }

    /** Replays a receiving log without the application's state machine. */
    static ReplayedLog scan(final LogCopy copy, final Listener listener)
    {
        return replay(copy, AtomicAppender.isTarget(copy.options()) ?
            new TargetMachine(copy.options().property(TargetMachine.APPENDER).orElse("")) :
            new MessagingWrapper(new OfflineContext(copy), outbox -> new Ignoring()), listener);
    }

    static ReplayedLog replay(final LogCopy copy, final ReplicatedStateMachine machine, final Listener listener)
    {
        final ReplayedLog log = new ReplayedLog(copy, machine, listener);
        copy.replay(log);
        return log;
    }

    /** The number of the last message applied, by the id of the sender. */
    Map<Integer, Long> received()
    {
        return received.get();
    }

    @Override
    public void onCommand(final Command command, final Reply reply)
    {
        final Runnable afterwards = prepare(command);
        machine.onCommand(command, reply);
        afterwards.run();
    }

    private Runnable prepare(final Command command)
    {
        if (Envelope.isOne(command.buffer(), command.offset(), command.length()))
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
            final long before = Math.max(received().getOrDefault(batch.senderId(), 0L), batch.acknowledged());
            return () -> onDelivered(batch, before, sequence);
        }
        if (host != null && kind == Envelope.ACKNOWLEDGE && in.readInt() == copy.id())
        {
            final Map<String, Long> numbers = new HashMap<>();
            in.readAll(from -> numbers.put(from.readText(), from.readLong()));
            final Map<OutboxQueue, OutboxQueue.Item> heads = new HashMap<>();
            host.outbox().queues().forEach(queue -> heads.put(queue, queue.head()));
            return () -> onAcknowledged(numbers, heads);
        }
        if (host != null && kind == Envelope.RENUMBER)
        {
            final String target = in.readText();
            acknowledged.remove(target);
            listener.onRenumbered(target);
        }
        return () -> {};
    }

    private void onDelivered(final Batch batch, final long before, final long sequence)
    {
        for (long number = before + 1; number <= received().getOrDefault(batch.senderId(), 0L); number++)
        {
            listener.onApplied(batch, number, sequence);
        }
    }

    private void onAcknowledged(final Map<String, Long> numbers, final Map<OutboxQueue, OutboxQueue.Item> heads)
    {
        if (!host.outbox().isPaused())
        {
            numbers.forEach((target, number) -> acknowledged.merge(target, number, Math::max));
        }
        heads.forEach((queue, before) ->
        {
            for (OutboxQueue.Item item = before; item.number < queue.head().number; item = item.next)
            {
                listener.onAcknowledged(queue.target, item.next);
            }
        });
    }

    @Override
    public void onStart(final Timers timers)
    {
        machine.onStart(timers);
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
