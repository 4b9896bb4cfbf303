// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.compaction;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

import org.agrona.IoUtil;
import org.agrona.concurrent.NanoClock;

import io.synod.Consistency;
import io.synod.LogOptions;
import io.synod.MachineContext;
import io.synod.MachineKind;
import io.synod.OrderedLog;
import io.synod.ReplicatedStateMachine;
import io.synod.failure.Reason;
import io.synod.simulation.LogsHost;
import io.synod.simulation.Simulation;
import io.synod.support.Causes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Writers and paged readers of a compacted partition, on simulated nodes with consensus and all their faults. */
public final class CompactionSeeds implements MachineKind
{
    private static final String LOG = "table/0";
    private static final long STEP_NS = 1_000_000;

    /** What a run has found, for the runner of mutants. */
    public record Result(String failure, String invariant)
    {
    }

    private final History history = new History();
    private final List<FakeHost> hosts = new ArrayList<>();
    private final Path directory;
    private final LogOptions options;
    private final CleanerLimits limits;
    private NanoClock clock;
    private long offsetNs;

    private CompactionSeeds(final long seed, final Path directory)
    {
        final Random random = new Random(new SplittableRandom(seed).nextLong());
        this.directory = directory;
        options = FakeHost.options(random).withProperty("topic.config.max.compaction.lag.ms", "3000");
        limits = FakeHost.limits(random);
    }

    /** Runs every twentieth seed on simulated nodes, and the others in the {@link CompactionModel}, which is faster. */
    public static Result run(final long seed) throws Exception
    {
        if (seed % 20 == 0 || Boolean.getBoolean("synod.onlyNodes"))
        {
            return failureOnNodes(seed).map(failure -> new Result(failure, "nodes")).orElse(new Result(null, null));
        }
        try
        {
            CompactionModel.run(seed);
            return new Result(null, null);
        }
        catch (final AssertionError ex)
        {
            return new Result(ex.toString(), "model");
        }
    }

    static Optional<String> failureOnNodes(final long seed)
    {
        final Path directory = Path.of(System.getProperty("java.io.tmpdir"), "synod-seeds-" + UUID.randomUUID());
        IoUtil.ensureDirectoryExists(directory.toFile(), "the replicas");
        try
        {
            final CompactionSeeds run = new CompactionSeeds(seed, directory);
            return Simulation.ofLogs(run).log(LOG, run.options)
                .programs(3, host -> write(host, new Traffic(host.random(), 8)))
                .programs(2, host -> run.read(host, null)).atEnd(run::finish).findFailure(seed);
        }
        finally
        {
            IoUtil.delete(directory.toFile(), true);
        }
    }

    @Override
    public String name()
    {
        return Compaction.KIND;
    }

    @Override
    public ReplicatedStateMachine create(final MachineContext context)
    {
        clock = context.logs().simulatedClock().orElseThrow();
        final FakeHost host = new FakeHost(directory.resolve("scratch" + hosts.size()), history, this::nowNs);
        hosts.add(host);
        // Each step seems to take time, so that commands and queries arrive during a cleaning.
        final AtomicLong workNs = new AtomicLong();
        final Cleaner cleaner =
            new Cleaner(context.executor(), () -> clock.nanoTime() + workNs.addAndGet(STEP_NS), limits);
        final CompactedMachine machine = new CompactedMachine(host.scratchDirectory(), () -> options, cleaner, host);
        context.onClose(machine::close);
        return new Recorded(machine);
    }

    /** The latest time that any command has had, carried on by the virtual clock. */
    private long nowNs()
    {
        return offsetNs == 0 ? 0 : offsetNs + clock.nanoTime();
    }

    private static CompletableFuture<?> write(final LogsHost host, final Traffic traffic)
    {
        if (!host.isFaultPeriod())
        {
            return CompletableFuture.completedFuture(null);
        }
        final List<CompletableFuture<Long>> appends =
            traffic.next().stream().map(host.logs().log(LOG)::appendAsync).toList();
        return CompletableFuture.allOf(appends.toArray(CompletableFuture<?>[]::new))
            .thenRun(() -> traffic.onAppended(appends.get(0).join()))
            .exceptionally(ex ->
            {
                traffic.onFailed();
                return null;
            })
            .thenCompose(done -> host.after(Duration.ofMillis(host.random().nextInt(30))))
            .thenCompose(due -> write(host, traffic));
    }

    private CompletableFuture<?> read(final LogsHost host, final CheckedReader unfinished)
    {
        final CheckedReader reader =
            unfinished != null ? unfinished : new CheckedReader(history, CleanerSettings.of(options),
            host.random().nextBoolean() ? 1 : 1 + host.random().nextLong(history.endSequence()));
        return !host.isFaultPeriod() ? CompletableFuture.completedFuture(null) :
            host.after(Duration.ofMillis(host.random().nextInt(10)))
                .thenCompose(due -> readPage(host, reader, Consistency.LOCAL))
                .thenCompose(continues -> read(host, continues && host.random().nextInt(100) > 0 ? reader : null));
    }

    private CompletableFuture<Boolean> readPage(
        final LogsHost host, final CheckedReader reader, final Consistency consistency)
    {
        return host.logs().log(LOG)
            .queryAsync(
                CompactedPage.query(reader.nextSequence, reader.nextByte, host.random().nextInt(1000)), consistency)
            .handle((response, ex) ->
            {
                assertFalse(ex != null && Causes.hasReason(ex, Reason.QUERY_FAILED), () -> "a query has failed: " + ex);
                return ex != null || reader.accept(CompactedPage.decode(response), nowNs());
            });
    }

    private CompletableFuture<?> finish(final LogsHost host)
    {
        return host.after(Duration.ofSeconds(5)).thenCompose(quiet -> endTransactions(host))
            .thenCompose(ended -> host.after(Duration.ofSeconds(8))).thenCompose(cleaned -> readAll(host, null))
            .thenRun(() -> hosts.forEach(each -> assertEquals(List.of(), each.errors)));
    }

    /** Aborts the open transactions, as the coordinator does, and ends the log with a command that is not empty. */
    private CompletableFuture<?> endTransactions(final LogsHost host)
    {
        final OrderedLog log = host.logs().log(LOG);
        return log.queryAsync(CompactedStatus.query(), Consistency.LINEARIZABLE)
            .thenCompose(
                status -> CompletableFuture.allOf(CompactedStatus.decode(status).openTransactions().keySet().stream()
                .map(tag -> log.appendAsync(tag.marker(false, 0))).toArray(CompletableFuture<?>[]::new)))
            .thenCompose(ended -> log.appendAsync(new byte[1])).thenAccept(last -> {})
            .exceptionallyCompose(ex -> host.after(Duration.ofSeconds(1)).thenCompose(due -> endTransactions(host))
                .thenAccept(ended -> {}));
    }

    private CompletableFuture<?> readAll(final LogsHost host, final CheckedReader unfinished)
    {
        final CheckedReader reader =
            unfinished != null ? unfinished : new CheckedReader(history, CleanerSettings.of(options), 1);
        return readPage(host, reader, Consistency.LINEARIZABLE).thenCompose(continues ->
        {
            if (continues || reader.nextSequence < history.endSequence())
            {
                return host.after(Duration.ofMillis(1)).thenCompose(due -> readAll(host, continues ? reader : null))
                    .thenAccept(done -> {});
            }
            assertTrue(
                hosts.stream().anyMatch(each -> each.truncatedThrough == history.endSequence() - 1), "all is cleaned");
            return CompletableFuture.completedFuture(null);
        });
    }

    /** Adds each command to the history when the first replica applies it. */
    private final class Recorded implements ReplicatedStateMachine
    {
        private final CompactedMachine machine;

        Recorded(final CompactedMachine machine)
        {
            this.machine = machine;
        }

        @Override
        public void onStart(final Timers timers)
        {
            machine.onStart(timers);
        }

        @Override
        public void onCommand(final Command command, final Reply reply)
        {
            if (command.sequence() == history.endSequence())
            {
                final byte[] bytes = new byte[command.length()];
                command.buffer().getBytes(command.offset(), bytes);
                history.add(command.timeNs(), bytes);
                offsetNs = Math.max(offsetNs, command.timeNs() - clock.nanoTime());
            }
            machine.onCommand(command, reply);
        }

        @Override
        public void onTimer(final long timerId, final long timeNs)
        {
            machine.onTimer(timerId, timeNs);
        }

        @Override
        public void onQuery(final Query query, final Reply reply)
        {
            machine.onQuery(query, reply);
        }

        @Override
        public Snapshot snapshot()
        {
            return machine.snapshot();
        }

        @Override
        public void restore(final InputStream in) throws IOException
        {
            machine.restore(in);
        }
    }
}
