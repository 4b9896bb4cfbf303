// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.agrona.concurrent.NanoClock;

import io.synod.NamedLogs;
import io.synod.simulator.catalog.WholeNodes;

/** Starts the programs of one run of a {@link LogsSimulation}, and injects the faults. */
final class VirtualRun
{
    private final VirtualWorld world;
    private final SimulatedCatalog catalog;
    private final Map<Class<?>, Object> shared = new HashMap<>();
    private final List<RunningProgram> running = new ArrayList<>();

    VirtualRun(final VirtualWorld world, final SimulatedCatalog catalog)
    {
        this.world = world;
        this.catalog = catalog;
    }

    void alone(final Function<LogsHost, CompletableFuture<?>> program)
    {
        start(0, program);
        world.runUntil(running::isEmpty);
    }

    /**
     * Runs the programs concurrently. Only a random subset of the kinds of fault is injected, because some bugs show
     * only when certain other faults are absent.
     */
    void together(final List<Function<LogsHost, CompletableFuture<?>>> programs)
    {
        world.beginFaultPeriod();
        for (int i = 0; i < programs.size(); i++)
        {
            start(i + 1, programs.get(i));
        }
        final List<LogsFault> kinds = Stream.of(LogsFault.values())
            .filter(kind -> kind.isPossible(world.hasConsensus()) && world.random.nextInt(3) > 0).toList();
        injectLater(kinds, (50 * VirtualWorld.MS) << world.random.nextInt(5));
        world.runUntil(() -> running.isEmpty() && !world.isFaulty());
    }

    @SuppressWarnings("FutureReturnValueIgnored")
    private void start(final int number, final Function<LogsHost, CompletableFuture<?>> program)
    {
        final RunningProgram instance = new RunningProgram(number, program);
        running.add(instance);
        instance.process.after(world.delayNs(), () -> program.apply(instance).whenComplete((result, thrown) ->
        {
            if (thrown != null)
            {
                world.fail(thrown);
            }
            instance.process.kill();
            running.remove(instance);
        }));
    }

    private void injectLater(final List<LogsFault> kinds, final long intervalNs)
    {
        world.after(world.between(1, intervalNs), () ->
        {
            if (world.isFaulty())
            {
                if (!kinds.isEmpty())
                {
                    final long mostMs = world.random.nextInt(8) == 0 ? 4_000 : 200;
                    inject(world.pick(kinds), world.between(1, mostMs * VirtualWorld.MS));
                }
                injectLater(kinds, intervalNs);
            }
            else if (world.settings.hasFaults())
            {
                catalog.calm();
            }
        });
    }

    private void inject(final LogsFault kind, final long durationNs)
    {
        final List<SimulatedLog> logs = catalog.all().stream()
            .filter(log -> log.kind != null || world.hasConsensus()).toList();
        if (kind.strikesProgram() && !running.isEmpty())
        {
            inject(kind, world.pick(running), durationNs);
        }
        else if (!kind.strikesProgram() && !logs.isEmpty())
        {
            world.pick(logs).inject(kind, durationNs);
        }
    }

    private void inject(final LogsFault kind, final RunningProgram instance, final long durationNs)
    {
        world.onFault(kind.name(), instance.process);
        switch (kind)
        {
            case PROGRAM_PAUSE -> instance.process.pause(durationNs);
            case PROGRAM_CUT -> instance.process.cutOneConnection(durationNs);
            default ->
            {
                instance.process.kill();
                running.remove(instance);
                start(instance.number, instance.program);
            }
        }
    }

    private final class RunningProgram implements LogsHost
    {
        private final int number;
        private final Function<LogsHost, CompletableFuture<?>> program;
        private final VirtualProcess process;
        private final Random random = new Random(world.random.nextLong());

        private RunningProgram(final int number, final Function<LogsHost, CompletableFuture<?>> program)
        {
            this.number = number;
            this.program = program;
            process = catalog.newProcess(WholeNodes.OUTSIDE, "program " + number);
        }

        @Override
        public int number()
        {
            return number;
        }

        @Override
        public NamedLogs logs()
        {
            return process;
        }

        @Override
        public ScheduledExecutorService executor()
        {
            return process.executor;
        }

        @Override
        public NanoClock clock()
        {
            return world::nowNs;
        }

        @Override
        public Random random()
        {
            return random;
        }

        @Override
        public boolean isFaultPeriod()
        {
            return world.isFaultPeriod();
        }

        @Override
        public CompletableFuture<Void> after(final Duration duration)
        {
            final CompletableFuture<Void> future = process.executor.newFuture();
            process.after(Math.max(0, TimeUnit.NANOSECONDS.convert(duration)), () -> future.complete(null));
            return future;
        }

        @Override
        public void tell(final String what)
        {
            world.tell(process + ": " + what);
        }

        @Override
        public <T> T shared(final Class<T> type, final Supplier<? extends T> first)
        {
            if (!shared.containsKey(type))
            {
                shared.put(type, first.get());
            }
            return type.cast(shared.get(type));
        }

        @Override
        public void stopLeader(final String log, final Duration duration)
        {
            catalog.get(log).stopLeader(Math.max(0, Math.min(TimeUnit.NANOSECONDS.convert(duration), 1L << 60)));
        }

        @Override
        public long lastSequence(final String log)
        {
            return catalog.get(log).lastSequence();
        }

        @Override
        public void restore(final Map<String, Long> sequences)
        {
            world.onFault("RESTORE", sequences);
            catalog.restore(sequences);
        }
    }
}
