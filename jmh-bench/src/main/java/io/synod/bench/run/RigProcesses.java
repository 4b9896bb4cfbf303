// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.BooleanSupplier;

import io.synod.bench.network.Rig;
import io.synod.testkit.JavaProcess;

/** Starts JVMs on the hosts of a rig, and talks to them. */
final class RigProcesses
{
    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(90);
    private static final Duration WAIT_LIMIT = Duration.ofMinutes(2);
    private static final Duration ASK_AGAIN = Duration.ofMillis(20);

    private final Rig rig;
    private final Path directory;
    private final List<String> jvmOptions;
    private int files;

    RigProcesses(final Rig rig, final Path directory, final List<String> jvmOptions)
    {
        this.rig = rig;
        this.directory = directory;
        this.jvmOptions = jvmOptions;
    }

    Rig rig()
    {
        return rig;
    }

    /** Returns a new path in the run's directory, numbered so that files sort by their creation. */
    Path newPath(final String name)
    {
        return directory.resolve(String.format(Locale.ROOT, "%03d-%s", ++files, name));
    }

    Child start(final int host, final String name, final String classPath, final Class<?> main, final List<String> args)
    {
        return new Child(
            rig.on(host, JavaProcess.command(jvmOptions, classPath, main.getName(), args.toArray(String[]::new))),
            newPath(name + ".log"));
    }

    static void awaitRunning(final Child child)
    {
        child.await("RUNNING", ANSWER_LIMIT);
    }

    static String ask(final Child child, final String request)
    {
        child.tell(request);
        return child.await("", ANSWER_LIMIT);
    }

    static long askNumber(final Child child, final String request)
    {
        return Long.parseLong(ask(child, request));
    }

    /** Waits for a condition. Fails if it takes two minutes, or if the child exits. */
    static void await(final String event, final Child child, final BooleanSupplier condition)
    {
        final long deadlineNs = System.nanoTime() + WAIT_LIMIT.toNanos();
        while (!condition.getAsBoolean())
        {
            if (System.nanoTime() - deadlineNs >= 0)
            {
                throw new RunFailure("waited " + WAIT_LIMIT.toSeconds() + " s in vain until " + event);
            }
            child.letRun(ASK_AGAIN);
        }
    }

    /** Kills a process, which may be null, and waits for its exit. */
    static void kill(final Child child)
    {
        if (child != null)
        {
            child.kill();
            child.close();
        }
    }
}
