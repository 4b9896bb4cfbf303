// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

import org.agrona.concurrent.NanoClock;

import io.synod.simulator.ProgramLog;
import io.synod.simulator.SimProcess;
import io.synod.support.Causes;

/** The programs of a run, and what they share. */
final class Programs
{
    /** Packages whose stack frames are skipped when locating a failure in the program. */
    private static final List<String> HELPERS = List.of("java.", "jdk.", "org.junit.", "org.opentest4j.",
        "org.assertj.", "org.hamcrest.", "io.synod.simulator.", "io.synod.client.", "io.synod.transport.");
    /** The class that calls all program code. Frames below it belong to the simulator. */
    private static final String CALLER = SimProcess.class.getName();

    private final List<Supplier<? extends Program>> programs;
    private final Map<Class<?>, Object> shared = new HashMap<>();
    private IntSupplier restorePhase = () -> 0;

    Programs(final List<Supplier<? extends Program>> programs)
    {
        this.programs = programs;
    }

    void restores(final IntSupplier phase)
    {
        restorePhase = phase;
    }

    /** Starts or restarts a program. Programs are numbered from 1. {@code lines} receives the program's trace lines. */
    CompletableFuture<?> start(final int number, final SimProcess process, final Consumer<String> lines)
        throws Exception
    {
        return Objects.requireNonNull(programs.get(number - 1).get(), "a program must not be null")
            .start(new Host(number, process, lines, shared, restorePhase));
    }

    /** Wraps a program's exception. The source line is part of its identity, because a program may have many checks. */
    static Failure failureOf(final Throwable thrown)
    {
        final Throwable reason = Causes.unwrap(thrown);
        return new Failure("a program has failed: " + reason.getClass().getSimpleName() + placeOf(reason),
            reason.getMessage() == null ? "" : ": " + reason.getMessage(), reason);
    }

    private static String placeOf(final Throwable thrown)
    {
        for (final StackTraceElement element : thrown.getStackTrace())
        {
            if (element.getClassName().startsWith(CALLER))
            {
                return "";
            }
            if (HELPERS.stream().noneMatch(element.getClassName()::startsWith))
            {
                return " at " + element.getFileName() + ":" + element.getLineNumber();
            }
        }
        return "";
    }

    private record Host(
        int number, SimProcess process, Consumer<String> lines, Map<Class<?>, Object> objects, IntSupplier phase)
        implements ProgramHost
    {
        @Override
        public ProgramLog log()
        {
            return process.log();
        }

        @Override
        public ScheduledExecutorService executor()
        {
            return process.executor();
        }

        @Override
        public NanoClock clock()
        {
            return process.clock();
        }

        @Override
        public Random random()
        {
            return process.random();
        }

        @Override
        public void tell(final String what)
        {
            lines.accept(what);
        }

        @Override
        public boolean isAlive()
        {
            return process.isAlive();
        }

        @Override
        public int restorePhase()
        {
            return phase.getAsInt();
        }

        @Override
        public <T> T shared(final Class<T> type, final Supplier<? extends T> first)
        {
            if (!objects.containsKey(type))
            {
                objects.put(type, first.get());
            }
            return type.cast(objects.get(type));
        }
    }
}
