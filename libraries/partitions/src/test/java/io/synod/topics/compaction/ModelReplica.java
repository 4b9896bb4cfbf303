// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.compaction;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.agrona.concurrent.UnsafeBuffer;

import io.synod.LogOptions;
import io.synod.ReplicatedStateMachine;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** A replica without threads, which applies a {@link History} at its own pace. */
final class ModelReplica implements ReplicatedStateMachine.Timers
{
    @SuppressWarnings("ArrayRecordComponent")
    record Image(byte[] bytes, long applied, Map<Long, Long> timers)
    {
    }

    final FakeHost host;
    final CompactedMachine machine;
    long applied;

    private final History history;
    private final Map<Long, Long> timers = new TreeMap<>();

    ModelReplica(
        final Path directory, final History history, final Supplier<LogOptions> options, final Cleaner cleaner,
        final VirtualTime time)
    {
        this.history = history;
        host = new FakeHost(directory, history, time::nowNs);
        machine = new CompactedMachine(directory, options, cleaner, host);
        machine.onStart(this);
    }

    void apply(final int count)
    {
        for (int left = count; left > 0 && applied < history.commands.size(); left--)
        {
            final History.Command command = history.command(applied + 1);
            for (final long id : timers.keySet().stream().filter(each -> timers.get(each) <= command.timeNs()).toList())
            {
                timers.remove(id);
                machine.onTimer(id, command.timeNs());
            }
            machine.apply(++applied, command.timeNs(), new UnsafeBuffer(command.bytes()), 0, command.bytes().length);
        }
    }

    /** Takes a snapshot, and returns the action that writes it later. */
    Callable<Image> snapshot()
    {
        final ReplicatedStateMachine.Snapshot snapshot = machine.snapshot();
        final Image state = new Image(null, applied, Map.copyOf(timers));
        return () ->
        {
            final ByteArrayOutputStream out = new ByteArrayOutputStream();
            try (snapshot)
            {
                snapshot.writeTo(out);
            }
            return new Image(out.toByteArray(), state.applied, state.timers);
        };
    }

    void restore(final Image image) throws IOException
    {
        final ByteArrayInputStream in = new ByteArrayInputStream(image.bytes);
        machine.restore(in);
        assertEquals(0, in.available());
        applied = image.applied;
        timers.clear();
        timers.putAll(image.timers);
    }

    List<Path> files() throws IOException
    {
        if (Files.notExists(host.scratchDirectory()))
        {
            return List.of();
        }
        try (Stream<Path> all = Files.walk(host.scratchDirectory()))
        {
            return all.filter(Files::isRegularFile).sorted().toList();
        }
    }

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
}
