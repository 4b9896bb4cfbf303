// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.network;

import java.time.Duration;

import io.synod.bench.load.Child;
import io.synod.bench.network.RigWriter;
import io.synod.bench.network.RigWriter.Interval;

/** Controls a {@link RigWriter} process, which generates the load for {@code synod bench network}. */
record RigClient(Child process) implements AutoCloseable
{
    /** Starts a load. A rate of 0 means no limit. */
    void write(final int length, final int inFlight, final int perSecond)
    {
        process.ask("write " + length + " " + inFlight + " " + perSecond);
    }

    /** Returns statistics on the acknowledgements since the previous call, and starts a new interval. */
    Interval mark()
    {
        return Interval.parse(process.ask("mark"));
    }

    Interval measure(final int seconds)
    {
        mark();
        letRun(seconds);
        return mark();
    }

    void letRun(final int seconds)
    {
        process.letRun(Duration.ofSeconds(seconds));
    }

    long acknowledged()
    {
        return process.askNumber("acknowledged");
    }

    void awaitMore(final long commands)
    {
        final long goal = acknowledged() + commands;
        RigHosts.await(commands + " commands are acknowledged", process, () -> acknowledged() >= goal);
    }

    /** Stops the load, and waits for the commands in flight. */
    void finish()
    {
        RigHosts.await("all commands are acknowledged", process, () -> process.askNumber("stop") == 0);
    }

    @Override
    public void close()
    {
        process.close();
    }
}
