// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.network;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;

import io.synod.bench.load.Child;
import io.synod.bench.network.Rig;
import io.synod.testkit.JavaProcess;

import static io.synod.bench.run.harness.Text.format;

/** Starts processes on the hosts of a {@link Rig}, an emulated wide-area network, and names their files. */
final class RigHosts
{
    private static final Duration WAIT_LIMIT = Duration.ofMinutes(2);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    final Rig rig;
    private final Path directory;
    private final List<String> jvmOptions;
    private int files;

    RigHosts(final Rig rig, final Path directory, final List<String> jvmOptions)
    {
        this.rig = rig;
        this.directory = directory;
        this.jvmOptions = jvmOptions;
    }

    /** Returns a new path in the run's directory, numbered so that files sort by their creation. */
    Path newPath(final String name)
    {
        return directory.resolve(format("%03d-%s", ++files, name));
    }

    ProcessBuilder command(final int host, final String classPath, final Class<?> main, final List<String> args)
    {
        return rig.on(host, JavaProcess.command(jvmOptions, classPath, main.getName(), args.toArray(String[]::new)));
    }

    Child start(final int host, final String name, final String classPath, final Class<?> main, final List<String> args)
    {
        return Child.launch(command(host, classPath, main, args), newPath(name + ".log"));
    }

    /** Waits for a condition. Fails if it takes two minutes, or if the child exits. */
    static void await(final String event, final Child child, final BooleanSupplier condition)
    {
        child.letRunUntil(event, WAIT_LIMIT, POLL_INTERVAL, condition);
    }
}
