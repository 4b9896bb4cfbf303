// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

import java.util.Map;
import java.util.Random;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;
import java.util.function.Supplier;

import org.agrona.concurrent.NanoClock;

import io.synod.simulator.ProgramLog;
import io.synod.simulator.application.SimProcess;

/** The {@link ProgramHost} of one simulated process. All programs of a run share the same {@code objects}. */
record ProgramContext(int number, SimProcess process, Consumer<String> lines, Map<Class<?>, Object> objects)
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
        return process::nowNs;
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
        return process.restorePhase();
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
