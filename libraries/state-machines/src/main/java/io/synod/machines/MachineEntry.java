// SPDX-License-Identifier: Apache-2.0
package io.synod.machines;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.function.ObjLongConsumer;

import io.synod.ReplicatedStateMachine;
import io.synod.StateLimit;
import io.synod.StateTable;
import io.synod.Versioned;
import io.synod.support.NamedPart;

/** One of the named state machines in a {@link StateMachines}, with its timers and bookkeeping. */
final class MachineEntry implements NamedPart
{
    private static final long HASH = 0x9E3779B97F4A7C15L;
    private static final int CHANGED_LAST = 1;
    private static final int CHANGED_SINCE = 2;

    final MachineName name;
    final ReplicatedStateMachine machine;
    private MachineTimers timers;
    /** Whether this machine has had a command, timer or activation. Also true while it loads a snapshot. */
    private volatile boolean isUsed;
    /** Whether the log's last command was for this machine, or one of its timers fired just before that command. */
    private boolean isChangedLast;
    /** Whether a timer of this machine has fired, or it was notified of a restore, since the log's last command. */
    private boolean isChangedSince;
    /** The replicated time of a restore from a backup, until this machine has been notified of it; otherwise 0. */
    private long restoredNs;

    MachineEntry(final MachineName name, final ReplicatedStateMachine machine)
    {
        this.name = name;
        this.machine = machine;
    }

    /** The number that distinguishes this machine's timers from other machines' timers. */
    int number()
    {
        return (int)(name.key * HASH >>> 32);
    }

    void start(final ReplicatedStateMachine.Timers logTimers)
    {
        timers = new MachineTimers(logTimers, number());
        machine.onStart(timers);
    }

    /** Called for each command of the log, whichever machine it is for. */
    void onAnyCommand()
    {
        isChangedLast = isChangedSince;
        isChangedSince = false;
    }

    void onCommand(final ReplicatedStateMachine.Command command, final ReplicatedStateMachine.Reply reply)
    {
        markUsed();
        isChangedLast = true;
        machine.onCommand(command, reply);
    }

    /**
     * Called after a restore from a backup. For an unused machine, the notification is delayed until its first command,
     * because some members may not run that machine before then.
     */
    void onRestored(final long timeNs)
    {
        restoredNs = timeNs;
        if (isUsed)
        {
            markUsed();
            isChangedSince = true;
        }
    }

    /** Passes this machine under the key of its name, and any machines nested in it under keys derived from that. */
    void versionParts(final ObjLongConsumer<Versioned> parts)
    {
        machine.versionParts((code, key) -> parts.accept(
            Versioned.wrap(code, timeNs -> onActivation(), () -> {}), name.key ^ key * HASH));
    }

    void leafParts(final ObjLongConsumer<ReplicatedStateMachine> parts)
    {
        machine.leafParts((leaf, key) -> parts.accept(leaf, name.key ^ key * HASH));
    }

    private void onActivation()
    {
        markUsed();
        isChangedSince = true;
    }

    private void markUsed()
    {
        if (!isUsed)
        {
            isUsed = true;
        }
        if (restoredNs != 0)
        {
            final long timeNs = restoredNs;
            restoredNs = 0;
            machine.onRestored(timeNs);
        }
    }

    @Override
    public String name()
    {
        return name.toString();
    }

    @Override
    public boolean isUsed()
    {
        return isUsed;
    }

    @Override
    public boolean isRemoved()
    {
        return false;
    }

    StateLimit limit()
    {
        return machine.limit();
    }

    /** Fires a timer of the log. Returns false if the timer belongs to another machine. */
    boolean onTimer(final long logTimerId, final long timeNs)
    {
        if (!timers.has(logTimerId))
        {
            return false;
        }
        markUsed();
        isChangedSince = true;
        machine.onTimer(timers.take(logTimerId), timeNs);
        return true;
    }

    /** The timer keeps its index unless the machine forgets it. Snapshots contain the index. */
    boolean onTimerSkipped(final long logTimerId)
    {
        final boolean isForgotten = timers.has(logTimerId) && machine.onTimerSkipped(timers.idOf(logTimerId));
        if (isForgotten)
        {
            timers.take(logTimerId);
        }
        return isForgotten;
    }

    /**
     * Returns this machine's part of the digest; 0 if it has not changed since the log's second-to-last command. An
     * idle machine thus contributes nothing, so members with and without it agree.
     */
    long digest()
    {
        return isChangedLast || isChangedSince ? (machine.digest() ^ name.key) * HASH : 0;
    }

    /** The digest of this machine's whole state; 0 while it is unused, because it may not be deployed everywhere. */
    long wholeDigest()
    {
        return isUsed ? machine.digest() : 0;
    }

    List<StateTable> tables()
    {
        return machine.tables().stream().map(table ->
            new StateTable(name + ": " + table.title(), table.columns(), table.rows(), table.note())).toList();
    }

    /** Returns null if the machine does not support snapshots. */
    MachinePart snapshot()
    {
        final ReplicatedStateMachine.Snapshot snapshot = machine.snapshot();
        if (snapshot == null)
        {
            return null;
        }
        final int flags = (isChangedLast ? CHANGED_LAST : 0) | (isChangedSince ? CHANGED_SINCE : 0) |
            (isUsed ? MachinePart.USED : 0);
        return new MachinePart(name.key, flags, timers.copy(), snapshot);
    }

    /**
     * Throws if the machine does not implement {@code restore}. The snapshots of such a machine would let the log be
     * truncated, but could never be loaded.
     */
    void checkRestores()
    {
        try
        {
            if (machine.getClass().getMethod("restore", InputStream.class).getDeclaringClass() ==
                ReplicatedStateMachine.class)
            {
                throw new UnsupportedOperationException("the state machine '" + name + "', " +
                    machine.getClass().getName() + ", implements snapshot() and must implement restore(InputStream) " +
                    "too");
            }
        }
        catch (final NoSuchMethodException ex)
        {
            throw new IllegalStateException(ex);
        }
    }

    /**
     * Restores this machine from its {@link MachinePart} of a snapshot. The caller has already read the part's name.
     * {@code lastRestoredNs} is when the whole log was last restored from a backup; 0 if never.
     */
    void restore(final DataInputStream in, final long lastRestoredNs) throws IOException
    {
        isUsed = true;
        final int flags = in.readByte();
        timers.restore(in, in.readInt());
        final PartInput part = new PartInput(in);
        machine.restore(part);
        if (part.skipRest())
        {
            throw new IOException("the state machine '" + name + "' did not read its part of the snapshot to the end");
        }
        isUsed = (flags & MachinePart.USED) != 0;
        restoredNs = isUsed ? 0 : lastRestoredNs;
        isChangedLast = (flags & CHANGED_LAST) != 0;
        isChangedSince = (flags & CHANGED_SINCE) != 0;
    }

    /** Handles a snapshot that has no part for this machine, because it comes from a member without the machine. */
    void restoreNothing(final long lastRestoredNs) throws IOException
    {
        if (isUsed)
        {
            throw new IOException("the snapshot has no part for the state machine '" + name + "', which has applied " +
                "commands here: it comes from a member without this machine. Upgrade that member. " +
                "Send a new machine its first command only when all members have it");
        }
        timers.clear();
        restoredNs = lastRestoredNs;
    }
}
