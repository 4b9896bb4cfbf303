// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.pause;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** CPU time in user mode and in the kernel, as Linux reports it in {@code /proc}. Zero on other systems. */
public record CpuTime(long userNs, long systemNs)
{
    public static final CpuTime ZERO = new CpuTime(0, 0);

    /** {@code /proc} counts in hundredths of a second, whatever the kernel's timer frequency. */
    public static final long TICK_NS = 10_000_000L;

    private static final Path PROC = Path.of("/proc");
    /** Matches the names of the JIT compiler threads, which Linux truncates to 15 characters. */
    private static final Pattern COMPILER = Pattern.compile("\\((C1 Compiler|C2 Compiler|JVMCI)");
    /** The index of {@code utime} in a {@code stat} file, counted after the process name; {@code stime} follows it. */
    private static final int USER_FIELD = 11;

    /** Whether this system reports CPU time per thread. */
    public static boolean isAvailable()
    {
        return Files.isDirectory(PROC.resolve("self/task"));
    }

    /** Returns the CPU time of all threads of a process; zero if it has exited. */
    public static CpuTime ofProcess(final long pid)
    {
        return parse(read(PROC.resolve(pid + "/stat")));
    }

    /**
     * Returns the CPU time of a process's JIT compiler threads. Unlike the JVM's own compilation time, this includes a
     * compilation that is still running, which can take seconds on a busy machine.
     */
    public static CpuTime ofCompilers(final long pid)
    {
        try (Stream<Path> threads = Files.list(PROC.resolve(pid + "/task")))
        {
            return threads.map(thread -> read(thread.resolve("stat")))
                .filter(stat -> COMPILER.matcher(stat).find())
                .map(CpuTime::parse)
                .reduce(ZERO, CpuTime::plus);
        }
        catch (final IOException | UncheckedIOException exited)
        {
            return ZERO;
        }
    }

    private static String read(final Path stat)
    {
        try
        {
            return Files.readString(stat, StandardCharsets.ISO_8859_1);
        }
        catch (final IOException exited)
        {
            return "";
        }
    }

    /** Parses a {@code stat} file. The parenthesized process name may itself contain spaces and parentheses. */
    static CpuTime parse(final String stat)
    {
        if (stat.isEmpty())
        {
            return ZERO;
        }
        final String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
        return new CpuTime(
            Long.parseLong(fields[USER_FIELD]) * TICK_NS, Long.parseLong(fields[USER_FIELD + 1]) * TICK_NS);
    }

    public CpuTime plus(final CpuTime other)
    {
        return new CpuTime(userNs + other.userNs, systemNs + other.systemNs);
    }

    public CpuTime minus(final CpuTime earlier)
    {
        return new CpuTime(userNs - earlier.userNs, systemNs - earlier.systemNs);
    }

    public long totalNs()
    {
        return userNs + systemNs;
    }
}
