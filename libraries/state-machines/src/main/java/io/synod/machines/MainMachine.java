// SPDX-License-Identifier: Apache-2.0
package io.synod.machines;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PushbackInputStream;
import java.util.List;
import java.util.function.ObjLongConsumer;
import java.util.stream.Stream;

import org.agrona.CloseHelper;
import org.agrona.collections.LongLongConsumer;

import io.synod.ReplicatedStateMachine;
import io.synod.StateLimit;
import io.synod.StateTable;
import io.synod.Versioned;
import io.synod.annotation.Internal;
import io.synod.support.NamedPart;

/**
 * Runs one unnamed main state machine together with named ones:
 * <pre>{@code
 * SynodNode.builder(memberId, members, directory)
 *     .stateMachine(new MainMachine(new StoreMachine()).add("tree", new TreeMachine()))
 *     .start();
 * }</pre>
 * Clients of the main state machine use the log directly, and clients of the others use a {@link MachineLog}. This lets
 * you add state machines to a cluster that has run only the main one. Until a named state machine receives its first
 * command or its first active version, it has no effect, and members with and without it work together.
 * <p>
 * The main state machine's commands and queries must not start with a visible ASCII character, its snapshots must not
 * start with the byte 126, and its timer ids must be between 0 and {@link Integer#MAX_VALUE}.
 */
public final class MainMachine implements ReplicatedStateMachine
{
    private static final int HAS_OTHERS = 126;

    private final ReplicatedStateMachine main;
    private final StateMachines others = new StateMachines();
    /**
     * Whether a named machine has had a command. Also set by a restore from a backup, which may have lost such a
     * command.
     */
    private boolean hasOthers;

    public MainMachine(final ReplicatedStateMachine main)
    {
        this.main = main;
    }

    /** Adds a named state machine, like {@link StateMachines#add}. */
    public MainMachine add(final String name, final ReplicatedStateMachine machine)
    {
        others.add(name, machine);
        return this;
    }

    /**
     * Declares that a named state machine is gone, like {@link StateMachines#remove}. Without this call, a replay would
     * pass its commands to the main state machine.
     */
    public MainMachine remove(final String name)
    {
        others.remove(name);
        return this;
    }

    @Override
    public void onStart(final Timers timers)
    {
        main.onStart(timers);
        others.onStart(timers);
    }

    @Override
    public void onCommand(final Command command, final Reply reply)
    {
        if (others.isFor(command.buffer(), command.offset(), command.length()))
        {
            hasOthers = true;
            others.onCommand(command, reply);
        }
        else
        {
            main.onCommand(command, reply);
        }
    }

    @Override
    public boolean isShort(final Command command)
    {
        return others.isFor(command.buffer(), command.offset(), command.length()) ? others.isShort(command) :
            main.isShort(command);
    }

    @Override
    public StateLimit limit()
    {
        return others.limitWith(main.limit());
    }

    @Override
    public List<StateTable> tables()
    {
        return Stream.concat(main.tables().stream(), others.tables().stream()).toList();
    }

    /** The timer ids of named state machines carry the machine's number in their upper 32 bits. */
    @Override
    public void onTimer(final long timerId, final long timeNs)
    {
        if (timerId >>> Integer.SIZE == 0)
        {
            main.onTimer(timerId, timeNs);
        }
        else
        {
            others.onTimer(timerId, timeNs);
        }
    }

    @Internal
    @Override
    public boolean onTimerSkipped(final long timerId)
    {
        return (timerId >>> Integer.SIZE == 0 ? main : others).onTimerSkipped(timerId);
    }

    @Override
    public void onRestored(final long timeNs)
    {
        hasOthers = true;
        main.onRestored(timeNs);
        others.onRestored(timeNs);
    }

    @Override
    public void onQuery(final Query query, final Reply reply)
    {
        if (others.isFor(query.buffer(), query.offset(), query.length()))
        {
            others.onQuery(query, reply);
        }
        else
        {
            main.onQuery(query, reply);
        }
    }

    @Override
    public long digest()
    {
        return main.digest() + others.digest();
    }

    @Internal
    @Override
    public boolean lacksDigest(final Command command)
    {
        return (others.isFor(command.buffer(), command.offset(), command.length()) ? others : main)
            .lacksDigest(command);
    }

    @Internal
    @Override
    public void digestParts(final LongLongConsumer parts)
    {
        parts.accept(0, main.digest());
        others.digestParts(parts);
    }

    @Internal
    @Override
    public void versionParts(final ObjLongConsumer<Versioned> parts)
    {
        main.versionParts(parts);
        others.versionParts(
            (code, key) -> parts.accept(Versioned.wrap(code, timeNs -> hasOthers = true, () -> {}), key));
    }

    @Internal
    @Override
    public void leafParts(final ObjLongConsumer<ReplicatedStateMachine> parts)
    {
        main.leafParts(parts);
        others.leafParts(parts);
    }

    @Internal
    @Override
    public ReplicatedStateMachine leafOf(final Command command)
    {
        return (others.isFor(command.buffer(), command.offset(), command.length()) ? others : main).leafOf(command);
    }

    @Internal
    @Override
    public List<NamedPart> namedParts()
    {
        return others.namedParts();
    }

    @Override
    public boolean needsTrialRestore()
    {
        return main.needsTrialRestore() || others.needsTrialRestore();
    }

    /** Returns just the main machine's snapshot, until a named machine gets a command or a backup is restored. */
    @Override
    public Snapshot snapshot()
    {
        if (!hasOthers)
        {
            return main.snapshot();
        }
        final Snapshot othersSnapshot = others.snapshot();
        final Snapshot mainSnapshot = othersSnapshot == null ? null : main.snapshot();
        if (mainSnapshot == null)
        {
            CloseHelper.close(othersSnapshot);
            return null;
        }
        return new BothSnapshots(othersSnapshot, mainSnapshot);
    }

    private record BothSnapshots(Snapshot others, Snapshot main) implements Snapshot
    {
        @Override
        public void writeTo(final OutputStream out) throws IOException
        {
            final DataOutputStream data = new DataOutputStream(out);
            data.writeByte(HAS_OTHERS);
            final PartOutput part = new PartOutput(data);
            others.writeTo(part);
            part.finish();
            data.flush();
            main.writeTo(out);
        }

        @Override
        public boolean isFrozen()
        {
            return others.isFrozen() && main.isFrozen();
        }

        @Override
        public void close()
        {
            CloseHelper.closeAll(others, main);
        }
    }

    @Override
    public void restore(final InputStream in) throws IOException
    {
        final PushbackInputStream ahead = new PushbackInputStream(in);
        final int first = ahead.read();
        hasOthers = first == HAS_OTHERS;
        if (hasOthers)
        {
            final PartInput part = new PartInput(new DataInputStream(ahead));
            others.restore(part);
            if (part.skipRest())
            {
                throw new IOException("the named state machines did not read all of their part of the snapshot");
            }
        }
        else
        {
            others.restore(new ByteArrayInputStream(MachinesSnapshot.ofNothing()));
            if (first >= 0)
            {
                ahead.unread(first);
            }
        }
        main.restore(ahead);
    }
}
