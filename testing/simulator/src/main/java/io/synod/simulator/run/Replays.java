// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.run;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

import io.synod.testkit.ClassPath;
import io.synod.testkit.JavaProcess;

/**
 * Runs seeds again in a separate JVM without JIT compilation, and compares the traces. This detects runs that depend on
 * anything but their seed, such as identity hashes, timing or compiler optimizations.
 */
public final class Replays
{
    private Replays()
    {
    }

    /** The entry point of the second JVM. Prints each given seed with the digest of its trace. */
    public static void main(final String[] args)
    {
        for (final String arg : args)
        {
            final long seed = Long.parseLong(arg);
            System.out.println(seed + " " + SimRun.run(seed).digest());
        }
    }

    /** Runs seeds again in an interpreted JVM. Returns the seeds whose digests differ from those in {@code digests}. */
    public static List<Long> differing(final Map<Long, Long> digests)
    {
        if (digests.isEmpty())
        {
            return List.of();
        }
        final ProcessBuilder command = JavaProcess.command(List.of("-Xint"),
            System.getProperty("surefire.test.class.path", ClassPath.ofThisJvm()),
            Replays.class.getName(), digests.keySet().stream().map(String::valueOf).toArray(String[]::new));
        command.redirectError(ProcessBuilder.Redirect.INHERIT);
        try (BufferedReader output = command.start().inputReader(StandardCharsets.UTF_8))
        {
            final List<String> lines = output.lines().toList();
            return digests.keySet().stream().filter(seed -> !lines.contains(seed + " " + digests.get(seed))).toList();
        }
        catch (final IOException failed)
        {
            throw new UncheckedIOException("the second process could not be run", failed);
        }
    }
}
