// SPDX-License-Identifier: Apache-2.0
package io.synod.machines;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.ObjLongConsumer;
import java.util.stream.Stream;

import org.agrona.DirectBuffer;
import org.agrona.collections.ArrayUtil;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.collections.LongLongConsumer;

import io.synod.ReplicatedStateMachine;
import io.synod.StateLimit;
import io.synod.StateTable;
import io.synod.SynodException;
import io.synod.Versioned;
import io.synod.annotation.Internal;
import io.synod.failure.Reason;
import io.synod.machines.refusal.NoMachine;
import io.synod.support.NamedPart;

/**
 * Runs several named state machines on one log. On every member:
 * <pre>{@code
 * SynodNode.builder(memberId, members, directory)
 *     .stateMachine(new StateMachines().add("bank", new Bank()).add("votes", new Votes()))
 *     .start();
 * }</pre>
 * On a client, use a {@link MachineLog}:
 * <pre>{@code
 * OrderedLog bank = MachineLog.of(log, "bank");
 * byte[] result = bank.submit(transfer).get();
 * }</pre>
 * Each state machine runs as if it were alone. It has its own commands, queries, timer ids and section of each
 * snapshot.
 * <ul>
 * <li>Commands and queries for an unknown name are rejected, and {@code MachineLog} turns that into an exception.
 * <li>If one state machine does not support snapshots, none are taken, and the entire log is retained.
 * <li>You can <b>add a state machine</b> in a rolling upgrade. It starts empty, so send its first command only once all
 *     members have it. It must not set timers in {@code onStart}.
 * <li>A member stops if its code lacks a state machine that has state. To delete that state, call {@link #remove}.
 * </ul>
 */
public final class StateMachines implements ReplicatedStateMachine
{
    private final Long2ObjectHashMap<MachineEntry> byKey = new Long2ObjectHashMap<>();
    private final Long2ObjectHashMap<RemovedMachine> removed = new Long2ObjectHashMap<>();
    private final Addressed addressed = new Addressed();
    private MachinesLimit limit;
    /** The machines, sorted by name regardless of the order in which they were added. */
    private MachineEntry[] machines = {};
    private boolean isStarted;
    /** Replicated time of the last restore from a backup; 0 if there was none. */
    private long restoredNs;

    /**
     * Adds a state machine. Call this before the node starts.
     *
     * @param name    1 to 8 visible ASCII characters; the same on all members and clients, and never changed.
     * @param machine a new instance, used only here.
     * @return this.
     */
    public StateMachines add(final String name, final ReplicatedStateMachine machine)
    {
        final MachineEntry added = new MachineEntry(nameToList(name, removed), machine);
        for (final MachineEntry other : machines)
        {
            if (other.number() == added.number())
            {
                throw new IllegalArgumentException("a state machine is named '" + other.name + "' already: choose " +
                    "a name other than '" + name + "'");
            }
        }
        byKey.put(added.name.key, added);
        machines = ArrayUtil.add(machines, added);
        Arrays.sort(machines, Comparator.comparingLong(entry -> entry.name.key));
        return this;
    }

    /**
     * Declares that a state machine of earlier code is gone. Write this in place of its {@link #add}, once it has no
     * timers and gets no more requests, and keep the call. The next snapshot drops its state. Never reuse the name.
     *
     * @param name the name under which it was added.
     * @return this.
     */
    public StateMachines remove(final String name)
    {
        removed.put(nameToList(name, byKey).key, new RemovedMachine(name));
        return this;
    }

    private MachineName nameToList(final String text, final Long2ObjectHashMap<? extends NamedPart> opposite)
    {
        if (isStarted)
        {
            throw new SynodException(Reason.MISUSE,
                "the state machine '" + text + "' is too late: add or remove it before the node is launched");
        }
        final MachineName name = MachineName.of(text);
        if (opposite.containsKey(name.key))
        {
            throw new IllegalArgumentException(
                "the state machine '" + text + "' is both added and removed: keep only one of the two calls");
        }
        return name;
    }

    @Override
    public void onStart(final Timers timers)
    {
        isStarted = true;
        for (final MachineEntry machine : machines)
        {
            machine.start(timers);
        }
    }

    @Override
    public void onCommand(final Command command, final Reply reply)
    {
        for (final MachineEntry machine : machines)
        {
            machine.onAnyCommand();
        }
        final MachineEntry machine = find(command.buffer(), command.offset(), command.length());
        if (machine == null)
        {
            refuse(command.buffer(), command.offset(), command.length(), reply);
        }
        else
        {
            machine.onCommand(addressed.wrap(command), reply);
        }
    }

    @Override
    public boolean isShort(final Command command)
    {
        final MachineEntry entry = find(command.buffer(), command.offset(), command.length());
        return entry == null || entry.machine.isShort(addressed.wrap(command));
    }

    @Override
    public StateLimit limit()
    {
        return limitWith(null);
    }

    /** Returns the combined limit. {@code main} checks the requests without a name prefix, and may be null. */
    StateLimit limitWith(final StateLimit main)
    {
        if (limit == null)
        {
            limit = new MachinesLimit(main, machines);
        }
        return limit;
    }

    boolean isFor(final DirectBuffer buffer, final int offset, final int length)
    {
        return find(buffer, offset, length) != null ||
            length >= MachineName.PREFIX_LENGTH && removed.containsKey(MachineName.keyAt(buffer, offset));
    }

    private MachineEntry find(final DirectBuffer buffer, final int offset, final int length)
    {
        return length < MachineName.PREFIX_LENGTH ? null : byKey.get(MachineName.keyAt(buffer, offset));
    }

    private static void refuse(final DirectBuffer buffer, final int offset, final int length, final Reply reply)
    {
        NoMachine.reply(reply, length < MachineName.PREFIX_LENGTH ?
            length + " bytes are too short for the name of a state machine, which takes " + MachineName.PREFIX_LENGTH +
                ": send them through a MachineLog" :
            "no state machine is named " + MachineName.textOf(MachineName.keyAt(buffer, offset)) +
                ": add it to the StateMachines of each member, or correct the name");
    }

    @Override
    public void onTimer(final long timerId, final long timeNs)
    {
        for (final MachineEntry machine : machines)
        {
            if (machine.onTimer(timerId, timeNs))
            {
                return;
            }
        }
        // The timer belongs to a machine that has been removed.
    }

    @Internal
    @Override
    public boolean onTimerSkipped(final long timerId)
    {
        for (final MachineEntry machine : machines)
        {
            if (machine.onTimerSkipped(timerId))
            {
                return true;
            }
        }
        return false;
    }

    @Override
    public void onRestored(final long timeNs)
    {
        restoredNs = timeNs;
        for (final MachineEntry machine : machines)
        {
            machine.onRestored(timeNs);
        }
    }

    @Override
    public void onQuery(final Query query, final Reply reply)
    {
        final MachineEntry entry = find(query.buffer(), query.offset(), query.length());
        if (entry == null)
        {
            refuse(query.buffer(), query.offset(), query.length(), reply);
        }
        else
        {
            entry.machine.onQuery(addressed.wrap(query), reply);
        }
    }

    /**
     * Combines the digests of the state machines that were changed by the last command, or by a timer just before or
     * after it. A new or unused state machine does not contribute, so members with and without it agree.
     */
    @Override
    public long digest()
    {
        long digest = 0;
        for (final MachineEntry machine : machines)
        {
            digest += machine.digest();
        }
        return digest;
    }

    @Internal
    @Override
    public boolean lacksDigest(final Command command)
    {
        final MachineEntry entry = find(command.buffer(), command.offset(), command.length());
        return entry != null && entry.machine.lacksDigest(addressed.wrap(command));
    }

    @Internal
    @Override
    public void digestParts(final LongLongConsumer parts)
    {
        for (final MachineEntry machine : machines)
        {
            parts.accept(machine.name.key, machine.wholeDigest());
        }
    }

    @Internal
    @Override
    public void versionParts(final ObjLongConsumer<Versioned> parts)
    {
        for (final MachineEntry machine : machines)
        {
            machine.versionParts(parts);
        }
    }

    @Internal
    @Override
    public void leafParts(final ObjLongConsumer<ReplicatedStateMachine> parts)
    {
        for (final MachineEntry machine : machines)
        {
            machine.leafParts(parts);
        }
    }

    @Internal
    @Override
    public ReplicatedStateMachine leafOf(final Command command)
    {
        final MachineEntry entry = find(command.buffer(), command.offset(), command.length());
        return entry == null ? this : entry.machine.leafOf(addressed.wrap(command));
    }

    @Internal
    @Override
    public List<NamedPart> namedParts()
    {
        return Stream.<NamedPart>concat(Arrays.stream(machines), removed.values().stream()).toList();
    }

    @Override
    public List<StateTable> tables()
    {
        return Arrays.stream(machines).flatMap(machine -> machine.tables().stream()).toList();
    }

    @Override
    public boolean needsTrialRestore()
    {
        return Arrays.stream(machines).anyMatch(entry -> entry.machine.needsTrialRestore());
    }

    @Override
    public Snapshot snapshot()
    {
        return MachinesSnapshot.take(machines, restoredNs);
    }

    @Override
    public void restore(final InputStream in) throws IOException
    {
        final DataInputStream data = new DataInputStream(in);
        final Set<MachineEntry> missing = new HashSet<>(Arrays.asList(machines));
        restoredNs = MachinesSnapshot.readHead(data);
        for (int left = data.readInt(); left > 0; left--)
        {
            final long key = data.readLong();
            final MachineEntry machine = byKey.get(key);
            if (machine != null)
            {
                machine.restore(data, restoredNs);
                missing.remove(machine);
            }
            else if (MachinePart.skip(data) && !removed.containsKey(key))
            {
                throw new SynodException(Reason.INVALID_CONFIG, NamedPart.describeMissing(MachineName.decode(key)));
            }
        }
        for (final MachineEntry machine : missing)
        {
            machine.restoreNothing(restoredNs);
        }
    }
}
