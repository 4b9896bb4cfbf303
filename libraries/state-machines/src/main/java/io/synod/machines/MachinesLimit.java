// SPDX-License-Identifier: Apache-2.0
package io.synod.machines;

import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.Caller;
import io.synod.StateLimit;

/**
 * Combines the {@link StateLimit}s of several state machines that share the heap. Each limit checks only the commands
 * of its own machine.
 */
final class MachinesLimit implements StateLimit
{
    private static final long NOT_NESTED = -1;

    /** The limit for commands without a name prefix; null if none. */
    private final StateLimit main;
    private final MachineEntry[] machines;
    private final StateLimit[] all;
    /** Whether each machine may use all heap that the others do not use. Otherwise each gets an equal part. */
    private boolean isHeapShared;

    /** The heap used by state machines outside this group, if the group is nested in a larger one. */
    private volatile long outsideBytes = NOT_NESTED;

    MachinesLimit(final StateLimit main, final MachineEntry... machines)
    {
        this.main = main;
        this.machines = machines;
        all = Stream.concat(Stream.of(machines).map(MachineEntry::limit), Stream.ofNullable(main))
            .filter(Objects::nonNull).toArray(StateLimit[]::new);
    }

    @Override
    public void onStart(final int memberId, final long heapBytes)
    {
        isHeapShared = Stream.of(all).allMatch(limit -> limit.heapBytes() >= 0);
        for (final StateLimit limit : all)
        {
            limit.onStart(memberId, isHeapShared ? heapBytes : heapBytes / all.length);
        }
    }

    @Override
    public long heapBytes()
    {
        long bytes = 0;
        for (final StateLimit limit : all)
        {
            final long own = limit.heapBytes();
            bytes = own < 0 || bytes < 0 ? -1 : bytes + own;
        }
        return bytes;
    }

    @Override
    public boolean reclaim()
    {
        boolean hasFreed = false;
        for (final StateLimit limit : all)
        {
            hasFreed |= limit.reclaim();
        }
        return hasFreed;
    }

    @Override
    public void onOthersHeap(final long bytes)
    {
        outsideBytes = bytes;
    }

    @Override
    public void onOtherLogsHeap(final long bytes)
    {
        for (final StateLimit limit : all)
        {
            limit.onOtherLogsHeap(isHeapShared ? bytes : bytes / all.length);
        }
    }

    @Override
    public void onMaxCommandLength(final int length)
    {
        for (final StateLimit limit : all)
        {
            limit.onMaxCommandLength(length - MachineName.PREFIX_LENGTH);
        }
    }

    /** Informs a limit of how much heap the other machines use, and returns that limit. */
    private StateLimit upToDate(final StateLimit limit)
    {
        if (isHeapShared && (all.length > 1 || outsideBytes != NOT_NESTED))
        {
            long bytes = Math.max(0, outsideBytes);
            for (final StateLimit other : all)
            {
                bytes += other == limit ? 0 : other.heapBytes();
            }
            limit.onOthersHeap(bytes);
        }
        return limit;
    }

    /** Returns the named machine that a request addresses, or null. */
    private MachineEntry find(final DirectBuffer buffer, final int offset, final int length)
    {
        final long key = length < MachineName.PREFIX_LENGTH ? 0 : MachineName.keyAt(buffer, offset);
        for (final MachineEntry machine : machines)
        {
            if (machine.name.key == key)
            {
                return machine;
            }
        }
        return null;
    }

    @Override
    public DirectBuffer refusalOf(final DirectBuffer buffer, final int offset, final int length)
    {
        final MachineEntry machine = find(buffer, offset, length);
        final StateLimit limit = machine == null ? main : machine.limit();
        final int skip = machine == null ? 0 : MachineName.PREFIX_LENGTH;
        return limit == null ? null : address(machine, upToDate(limit).refusalOf(buffer, offset + skip, length - skip));
    }

    @Override
    public DirectBuffer authorize(
        final Caller caller,
        final DirectBuffer request,
        final int offset,
        final int length,
        final Consumer<String> refusals)
    {
        final MachineEntry machine = find(request, offset, length);
        final StateLimit limit = machine == null ? main : machine.limit();
        if (limit == null)
        {
            return StateLimit.super.authorize(caller, request, offset, length, refusals);
        }
        final int skip = machine == null ? 0 : MachineName.PREFIX_LENGTH;
        final DirectBuffer allowed = limit.authorize(caller, request, offset + skip, length - skip, refusals);
        return allowed == request ? request : address(machine, allowed);
    }

    /** Prefixes a command with a machine's name. Returns the command itself if either argument is null. */
    private static DirectBuffer address(final MachineEntry machine, final DirectBuffer command)
    {
        if (machine == null || command == null)
        {
            return command;
        }

        final byte[] bytes = new byte[command.capacity()];
        command.getBytes(0, bytes);
        return new UnsafeBuffer(machine.name.address(bytes));
    }

    /** Returns a command that a limit wants appended. Skips unused machines, which some members may not have yet. */
    @Override
    public byte[] ownCommand()
    {
        byte[] command = main == null ? null : upToDate(main).ownCommand();
        for (int i = 0; command == null && i < machines.length; i++)
        {
            final MachineEntry machine = machines[i];
            final byte[] own =
                machine.isUsed() && machine.limit() != null ? upToDate(machine.limit()).ownCommand() : null;
            command = own == null ? null : machine.name.address(own);
        }
        return command;
    }

    @Override
    public String alarm()
    {
        return Stream.of(all).map(limit -> upToDate(limit).alarm()).filter(Objects::nonNull).findFirst().orElse(null);
    }
}
