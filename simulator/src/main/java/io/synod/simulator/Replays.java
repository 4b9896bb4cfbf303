// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import io.synod.annotation.Internal;
import io.synod.testkit.JavaProcess;

/**
 * Runs seeds again in a separate JVM without JIT compilation, and compares the traces. This detects runs that depend on
 * anything but their seed, such as identity hashes, timing or compiler optimizations.
 */
@Internal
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
        final Map<Long, Long> again = new TreeMap<>();
        try
        {
            final Process process = command(digests.keySet())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
            try (BufferedReader lines = process.inputReader(StandardCharsets.UTF_8))
            {
                lines.lines().forEach(line -> again.put(
                    Long.parseLong(line.substring(0, line.indexOf(' '))),
                    Long.parseLong(line.substring(line.indexOf(' ') + 1))));
            }
        }
        catch (final IOException failed)
        {
            throw new UncheckedIOException("the second process could not be run", failed);
        }
        return digests.keySet().stream().filter(seed -> !digests.get(seed).equals(again.get(seed))).toList();
    }

    private static ProcessBuilder command(final Collection<Long> seeds)
    {
        return JavaProcess.command(List.of("-Xint"),
            System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")),
            Replays.class.getName(), seeds.stream().map(String::valueOf).toArray(String[]::new));
    }
}
