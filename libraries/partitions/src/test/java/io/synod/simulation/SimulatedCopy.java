// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Predicate;

import org.agrona.concurrent.UnsafeBuffer;

import io.synod.CommandHandler;
import io.synod.LogOptions;
import io.synod.ReplicatedStateMachine;
import io.synod.UnknownOutcomeException;
import io.synod.messaging.Messaging;
import io.synod.recovery.copy.LogCopy;

/**
 * What a survivor has of a simulated log: it lags by a random number of entries, may begin with a snapshot, and may end
 * with commands that it accepted as a deposed leader.
 */
public final class SimulatedCopy implements LogCopy
{
    private static final long SECOND_NS = 1_000_000_000L;

    private final VirtualLog log;
    private final List<VirtualEntry> entries;
    private final List<byte[]> repairs = new ArrayList<>();
    /** Null if the copy has the whole log. */
    private final VirtualLog.Image image;

    private SimulatedCopy(final VirtualLog log, final Random random, final int mostLag)
    {
        this.log = log;
        final int size = log.entries.size();
        int kept = size - (random.nextBoolean() ? 0 : random.nextInt(Math.min(size, mostLag) + 1));
        for (int i = kept; i < size; i++)
        {
            // All members have what they were restored from.
            kept = log.entries.get(i).isRestore ? i + 1 : kept;
        }
        entries = new ArrayList<>(log.entries.subList(0, kept));
        image = log.image != null && log.image.index() <= kept && random.nextInt(4) == 0 ? log.image : null;
        if (random.nextInt(3) == 0)
        {
            addUndecided(log.entries.subList(kept, size), random);
        }
    }

    /** Takes a copy of each log of a run without consensus. */
    public static List<SimulatedCopy> ofAll(final LogsHost host, final int mostLag)
    {
        return ((VirtualProcess)host.logs()).catalog.all().stream()
            .map(log -> new SimulatedCopy((VirtualLog)log, host.random(), mostLag)).toList();
    }

    /** Clients have sent some commands to the old leader first. Its timers may have expired too. */
    private void addUndecided(final List<VirtualEntry> lost, final Random random)
    {
        for (final VirtualEntry entry : lost)
        {
            final byte[] command = entry.command == null ? null : entry.command.bytes;
            if (command != null && !Messaging.isReserved(new UnsafeBuffer(command), 0, command.length) &&
                random.nextBoolean())
            {
                add(entries, command, entry.timeNs);
            }
        }
        if (!lost.isEmpty() && random.nextBoolean())
        {
            add(entries, null,
                Math.max(lastOf(entries).timeNs, Math.min(log.timeNs(), lost.get(0).timeNs + 4 * SECOND_NS)));
        }
    }

    private static VirtualEntry lastOf(final List<VirtualEntry> entries)
    {
        return entries.isEmpty() ? new VirtualEntry(null, 0, 0, 0, false) : entries.get(entries.size() - 1);
    }

    private static void add(final List<VirtualEntry> entries, final byte[] command, final long timeNs)
    {
        final VirtualRequest request = command == null ? null : new VirtualRequest(command, null, (reply, ex) -> {});
        entries.add(new VirtualEntry(request, 0, lastOf(entries).sequence + (command == null ? 0 : 1), timeNs, false));
    }

    /** Replaces the cluster by the copies and their repairs. */
    public static void restore(final LogsHost host, final List<SimulatedCopy> copies)
    {
        final Map<String, Long> ends = new TreeMap<>();
        for (final SimulatedCopy copy : copies)
        {
            copy.log.entries.stream().filter(entry -> entry.command != null).forEach(
                entry -> entry.command.respond(null, new UnknownOutcomeException("the cluster was recovered")));
            copy.log.entries.clear();
            copy.log.entries.addAll(copy.entries);
            copy.repairs.forEach(command -> add(copy.log.entries, command, lastOf(copy.entries).timeNs));
            ends.put(copy.name(), copy.log.lastSequence());
        }
        host.restore(ends);
    }

    /** Ends this copy before the last command that matches. */
    public void endBeforeLast(final Predicate<byte[]> test)
    {
        VirtualEntry removed;
        do
        {
            removed = entries.remove(entries.size() - 1);
        }
        while (removed.command == null || !test.test(removed.command.bytes));
    }

    /** All commands of the real log, including those that this copy has lost. */
    public List<byte[]> decidedCommands()
    {
        return log.entries.stream().filter(entry -> entry.command != null).map(entry -> entry.command.bytes).toList();
    }

    @Override
    public int id()
    {
        return log.info.id();
    }

    @Override
    public String name()
    {
        return log.info.name();
    }

    @Override
    public LogOptions options()
    {
        return log.info.options();
    }

    @Override
    public long lastSequence()
    {
        return lastOf(entries).sequence;
    }

    @Override
    public void append(final byte[] command)
    {
        repairs.add(command);
    }

    @Override
    public long read(final CommandHandler handler)
    {
        final int first = image == null ? 0 : image.index();
        entries.stream().skip(first).filter(entry -> entry.command != null).forEach(entry -> handler.onCommand(
            entry.sequence, entry.timeNs, 0, new UnsafeBuffer(entry.command.bytes), 0, entry.command.bytes.length));
        return lastOf(entries.subList(0, first)).timeNs;
    }

    @Override
    public void replay(final ReplicatedStateMachine machine)
    {
        final Map<Long, Long> timers = new TreeMap<>(image == null ? Map.of() : image.timers());
        machine.onStart(new ReplicatedStateMachine.Timers()
        {
            @Override
            public void schedule(final long timerId, final long deadlineNs)
            {
                timers.put(timerId, deadlineNs);
            }

            @Override
            public void cancel(final long timerId)
            {
                timers.remove(timerId);
            }
        });
        try
        {
            if (image != null)
            {
                machine.restore(new ByteArrayInputStream(image.state()));
            }
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
        entries.subList(image == null ? 0 : image.index(), entries.size())
            .forEach(each -> apply(each, machine, timers));
    }

    private static void apply(
        final VirtualEntry entry, final ReplicatedStateMachine machine, final Map<Long, Long> timers)
    {
        if (entry.isRestore)
        {
            machine.onRestored(entry.timeNs);
        }
        while (!timers.isEmpty() && Collections.min(timers.values()) <= entry.timeNs)
        {
            final long timerId = Collections.min(timers.entrySet(), Map.Entry.comparingByValue()).getKey();
            timers.remove(timerId);
            machine.onTimer(timerId, entry.timeNs);
        }
        if (entry.command != null)
        {
            final VirtualCall call = new VirtualCall(entry.command.bytes, entry, false);
            machine.onCommand(call, call);
        }
    }
}
