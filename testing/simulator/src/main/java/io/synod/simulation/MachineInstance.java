// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.TreeMap;

import org.agrona.DirectBuffer;

import io.synod.ReplicatedStateMachine;
import io.synod.StateMachineFault;
import io.synod.machine.MachineVersions;

/** Calls one instance of the user's state machine, and captures its answers, timers, digests and snapshots. */
final class MachineInstance<M extends ReplicatedStateMachine> implements ReplicatedStateMachine.Timers
{
    static final long CANCELLED = Long.MIN_VALUE;

    final M machine;
    final MachineVersions versions;
    /** The real timers of a member; null for an instance that belongs to the {@link Reference}. */
    private final ReplicatedStateMachine.Timers timers;
    private Map<Long, Long> changedTimers = new TreeMap<>();
    private ByteBuffer answer;

    MachineInstance(final M machine, final ReplicatedStateMachine.Timers timers)
    {
        this.machine = machine;
        this.timers = timers;
        versions = new MachineVersions(machine);
        machine.onStart(this);
    }

    /** Applies a command or timer. Also forwards the answer to {@code reply}, unless that is null. */
    Outcome apply(final Event event, final ReplicatedStateMachine.Reply reply, final boolean withSnapshot)
    {
        changedTimers = new TreeMap<>();
        answer = null;
        if (event.isCommand())
        {
            event.callBuffer().begin(event.bytes(), 0, event.length());
            if (reply != null)
            {
                askWhetherShort(event);
            }
            machine.onCommand(event, (buffer, offset, length) ->
            {
                if (reply != null)
                {
                    reply.reply(buffer, offset, length);
                }
                answer = copy(buffer, offset, length);
            });
            event.callBuffer().end();
        }
        else if (event.activation() != null)
        {
            activate(event.activation(), event.timeNs());
        }
        else if (event.isRestored())
        {
            machine.onRestored(event.timeNs());
        }
        else
        {
            machine.onTimer(event.timerId(), event.timeNs());
        }
        return new Outcome(answer, changedTimers, machine.digest(), withSnapshot ? snapshot() : null);
    }

    private void activate(final Event.Activation activation, final long timeNs)
    {
        try
        {
            versions.activate(activation.key(), activation.version(), activation.schema().array().clone(), timeNs, 0);
        }
        catch (final StateMachineFault fault)
        {
            throw new Failure("the state machine cannot activate version " + activation.version(),
                ": " + (fault.getCause() == null ? "its code has a lower version" : fault.getCause()),
                fault.getCause());
        }
    }

    /**
     * Calls {@code isShort} and discards the result. The instances of the {@link Reference} skip this call. If it has a
     * side effect, a member therefore differs from them, and the run fails.
     */
    private void askWhetherShort(final Event event)
    {
        try
        {
            machine.isShort(event);
        }
        catch (final RuntimeException ex)
        {
            // Ignore it: a real member treats an exception from isShort as the result false.
        }
    }

    Outcome state(final boolean withSnapshot)
    {
        return new Outcome(null, Map.of(), machine.digest(), withSnapshot ? snapshot() : null);
    }

    QueryOutcome ask(final ReplicatedStateMachine.Query query)
    {
        final WatchedQuery watched = new WatchedQuery(query, timers != null);
        answer = null;
        try
        {
            machine.onQuery(watched, (buffer, offset, length) -> answer = copy(buffer, offset, length));
            watched.endCall();
        }
        catch (final RuntimeException thrown)
        {
            return new QueryOutcome(null, thrown, watched.delay());
        }
        final boolean isEmpty = answer == null && watched.delay() != WatchedQuery.Delay.GRANTED;
        return new QueryOutcome(isEmpty ? ByteBuffer.allocate(0) : answer, null, watched.delay());
    }

    static ByteBuffer copy(final DirectBuffer buffer, final int offset, final int length)
    {
        final byte[] bytes = new byte[length];
        buffer.getBytes(offset, bytes);
        return ByteBuffer.wrap(bytes);
    }

    /** Returns the machine's current snapshot; null if it takes no snapshots. */
    ByteBuffer snapshot()
    {
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (ReplicatedStateMachine.Snapshot snapshot = machine.snapshot())
        {
            if (snapshot == null)
            {
                return null;
            }
            snapshot.writeTo(out);
        }
        catch (final IOException failed)
        {
            throw new IllegalStateException("the snapshot could not be written: " + failed, failed);
        }
        return ByteBuffer.wrap(out.toByteArray());
    }

    void restore(final ByteBuffer snapshot, final Map<Long, Integer> activeVersions)
    {
        versions.restore(activeVersions);
        final byte[] bytes = new byte[snapshot.limit()];
        snapshot.get(0, bytes);
        final ByteArrayInputStream in = new ByteArrayInputStream(bytes);
        try
        {
            machine.restore(in);
        }
        catch (final IOException failed)
        {
            throw new IllegalStateException("the snapshot could not be read: " + failed, failed);
        }
        if (in.available() > 0)
        {
            throw new IllegalStateException(in.available() + " bytes of the snapshot were not read");
        }
    }

    @Override
    public void schedule(final long timerId, final long deadlineNs)
    {
        changedTimers.put(timerId, deadlineNs);
        if (timers != null)
        {
            timers.schedule(timerId, deadlineNs);
        }
    }

    @Override
    public void cancel(final long timerId)
    {
        changedTimers.put(timerId, CANCELLED);
        if (timers != null)
        {
            timers.cancel(timerId);
        }
    }
}
