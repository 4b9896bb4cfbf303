// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

import io.synod.testkit.JavaProcess;

/** Runs commands in the directory of a run, and keeps a transcript there. */
public final class Shell
{
    private static final long TIMEOUT_SECONDS = 600;

    private final Path directory;
    private final long startNs;

    /** Creates a shell for a directory, which must exist. Its lines show the time since {@code startNs}. */
    public Shell(final Path directory, final long startNs)
    {
        this.directory = directory;
        this.startNs = startNs;
    }

    /** The directory of the run. Commands resolve relative paths against it. */
    public Path directory()
    {
        return directory;
    }

    /** Prints a line with the time since the start, and adds it to the transcript. */
    public void print(final String line)
    {
        System.out.println(stamp() + line);
        note(line);
    }

    /** Adds text to the transcript only. */
    public synchronized void note(final String text)
    {
        try
        {
            Files.writeString(directory.resolve("operator.log"), Instant.now() + stamp() + text + "\n",
                StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    private String stamp()
    {
        final long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNs);
        return String.format(Locale.ROOT, " [%02d:%02d] ", seconds / 60, seconds % 60);
    }

    /** Undoes, for one program, the coarse timers that it would inherit from testing/soak/run. */
    public static void useFineTimers(final ProcessBuilder program)
    {
        program.command().addAll(0, List.of("sh", "-c", "echo 50000 > /proc/$$/timerslack_ns; exec \"$@\"", "sh"));
    }

    /** Runs a program that must succeed. */
    public String require(final String... command) throws IOException
    {
        return run(new ProcessBuilder(command), String.join(" ", command)).orThrow();
    }

    Outcome run(final ProcessBuilder builder, final String title) throws IOException
    {
        final Path output = Files.createTempFile(directory, "command", ".out");
        final JavaProcess process = new JavaProcess(title, output);
        process.start(builder.directory() == null ? builder.directory(directory.toFile()) : builder);
        process.process().getOutputStream().close();
        final int exitCode = process.awaitExitCode(TIMEOUT_SECONDS);
        final Outcome outcome = new Outcome(title, exitCode, process.output());
        Files.delete(output);
        note(outcome.toString());
        return outcome;
    }
}
