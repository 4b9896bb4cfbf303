// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

import org.agrona.concurrent.SleepingMillisIdleStrategy;

import io.synod.LogInfo;
import io.synod.NamedLogs;
import io.synod.processes.FreePorts;
import io.synod.testkit.ClusterLauncher;
import io.synod.testkit.JavaProcess;

import static org.junit.jupiter.api.Assertions.assertTrue;

/** Runs the synod command, in child processes or in this process. */
final class Processes implements AutoCloseable
{
    private static final long TIMEOUT_S = 120;
    private static final long MIN_PAUSE_MS = 20;
    private static final long MAX_PAUSE_MS = 500;

    private final Path directory;
    private final ClusterLauncher<JavaProcess> launcher;

    Processes(final Path directory)
    {
        this.directory = directory;
        launcher = new ClusterLauncher<>(directory);
    }

    /** What a command printed, and its exit code. */
    record Run(int exitCode, String out, String err)
    {
    }

    /** Runs a command in this process. */
    static Run synod(final String... args)
    {
        final StringWriter out = new StringWriter();
        final StringWriter err = new StringWriter();
        final int exitCode = SynodCommand.commandLine(args)
            .setOut(new PrintWriter(out))
            .setErr(new PrintWriter(err))
            .execute(args);
        return new Run(exitCode, out.toString(), err.toString());
    }

    /** Starts a command in a child process. Its output goes to the named file. */
    Process start(final String logName, final File stdin, final String... args)
    {
        final ProcessBuilder builder = command(args)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(directory.resolve(logName).toFile()));
        if (stdin != null)
        {
            builder.redirectInput(stdin);
        }
        return start(builder);
    }

    /** Starts the command of another build. */
    Process startWith(final String classPath, final String logName, final String... args)
    {
        return start(command(classPath, args).redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(directory.resolve(logName).toFile())));
    }

    /** Starts a command in a child process, with pipes for input and output. Its errors go to the named file. */
    Process pipe(final String logName, final String... args)
    {
        return start(
            command(args).redirectError(ProcessBuilder.Redirect.appendTo(directory.resolve(logName).toFile())));
    }

    /** Starts a command whose output goes to a full disk. Its errors go to the named file. */
    Process startOnFullDisk(final String logName, final String... args)
    {
        return start(command(args).redirectOutput(new File("/dev/full"))
            .redirectError(ProcessBuilder.Redirect.appendTo(directory.resolve(logName).toFile())));
    }

    private static ProcessBuilder command(final String... args)
    {
        return JavaProcess.small(List.of("-Xmx512m"), SynodCommand.class, args);
    }

    private static ProcessBuilder command(final String classPath, final String[] args)
    {
        return JavaProcess.command(List.of("-Xmx512m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"), classPath,
            SynodCommand.class.getName(), args);
    }

    private Process start(final ProcessBuilder builder)
    {
        return launcher.start(launcher.add(new JavaProcess("synod", null)), builder).process();
    }

    String log(final String logName)
    {
        try
        {
            return Files.readString(directory.resolve(logName), StandardCharsets.UTF_8);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    int awaitExit(final Process process, final String logName) throws InterruptedException
    {
        final JavaProcess started =
            launcher.members().stream().filter(each -> process.equals(each.process())).findFirst().orElseThrow();
        assertTrue(started.awaitEnd(TIMEOUT_S), () -> "it does not exit: " + log(logName));
        return process.exitValue();
    }

    /**
     * Repeats a command that only looks at a cluster until its result is as expected. Such a command gives up on a
     * member after a second or less, and it may meet an election.
     */
    static Run awaitResult(final Predicate<Run> isExpected, final String... args)
    {
        final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_S);
        while (true)
        {
            final long startNs = System.nanoTime();
            final Run run = synod(args);
            if (isExpected.test(run))
            {
                return run;
            }
            assertTrue(System.nanoTime() - deadlineNs < 0, List.of(args) + ": " + run);
            pauseAfterPoll(startNs);
        }
    }

    /** As {@link #awaitResult}, for an exit code and a part of the output. */
    static Run awaitOutput(final int exitCode, final String part, final String... args)
    {
        return awaitResult(run -> run.exitCode() == exitCode && (run.out() + run.err()).contains(part), args);
    }

    static void await(final String what, final BooleanSupplier condition)
    {
        final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_S);
        for (long startNs = System.nanoTime(); !condition.getAsBoolean(); startNs = System.nanoTime())
        {
            assertTrue(System.nanoTime() - deadlineNs < 0, what);
            pauseAfterPoll(startNs);
        }
    }

    /** Waits about as long as the poll took. A poll that starts a client would otherwise occupy a whole core. */
    static void pauseAfterPoll(final long startNs)
    {
        final long tookMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);
        new SleepingMillisIdleStrategy(Math.max(MIN_PAUSE_MS, Math.min(tookMs, MAX_PAUSE_MS))).idle();
    }

    /** Waits until each log has all its replicas. */
    static void awaitReplicas(final NamedLogs logs)
    {
        await("every log has all its replicas", () -> logs.list("").join().stream()
            .allMatch(log -> log.state() == LogInfo.State.LIVE && log.replicas().size() == log.options().replicas()));
    }

    /** Waits until all members know that a command of the main log is decided. Its client needs only a majority. */
    static void awaitDecided(final String members, final long sequence)
    {
        final String decided = "\"decidedSequence\":" + sequence + ",";
        awaitResult(run -> run.exitCode() == 0 && run.out().lines().allMatch(line -> line.contains(decided)),
            "status", "--members", members, "--json", "--timeout", "20s");
    }

    /** Member addresses with free ports. */
    static List<String> addresses(final int count)
    {
        return List.of(FreePorts.members(count).split(","));
    }

    @Override
    public void close()
    {
        launcher.close();
    }
}
