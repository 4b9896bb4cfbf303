// SPDX-License-Identifier: Apache-2.0
package io.synod.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A child JVM that can be started, killed, paused and restarted, with a log file of its output. Its own children are
 * killed and paused with it.
 */
public class JavaProcess
{
    /**
     * Options for little memory, few threads and a quick start, because several of these JVMs share the machine.
     * Verifying the bytecode would take a quarter of a member's startup.
     */
    private static final List<String> SMALL = List.of("-Xmx128m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1",
        "-XX:+UnlockDiagnosticVMOptions", "-XX:-BytecodeVerificationRemote");
    private static final int LAST_LINES = 40;

    private final String name;
    private final Path log;
    private Process process;
    private boolean isPaused;
    /** Whether the process has not started yet, or was asked to exit. */
    private boolean isEnded = true;

    /**
     * Creates the object, but does not start the process. The name is for messages, as in "member 2". The file {@code
     * log} receives the process's output; pass null if the caller redirects the output.
     */
    public JavaProcess(final String name, final Path log)
    {
        this.name = name;
        this.log = log;
    }

    /** The path of this JVM's {@code java} executable. */
    public static String java()
    {
        return Path.of(System.getProperty("java.home"), "bin", "java").toString();
    }

    /** The command of a small JVM with this JVM's class path. Options such as {@code -Xmx512m} override defaults. */
    public static ProcessBuilder small(final List<String> options, final Class<?> main, final String... args)
    {
        final List<String> all = new ArrayList<>(SMALL);
        all.addAll(options);
        return command(all, ClassPath.ofThisJvm(), main.getName(), args);
    }

    /** Like {@link #small}, but started through another program, such as {@code unshare} or a shell. */
    public static ProcessBuilder smallWithin(
        final List<String> prefix, final List<String> options, final Class<?> main, final String... args)
    {
        final ProcessBuilder builder = small(options, main, args);
        builder.command().addAll(0, prefix);
        return builder;
    }

    /**
     * The command line of a JVM with these options, Synod's {@code --add-opens} flag, and this JVM's {@code synod.keys}
     * property (the path of the key file).
     */
    public static ProcessBuilder command(
        final List<String> options, final String classPath, final String main, final String... args)
    {
        final ProcessBuilder builder =
            jvm(options, "--add-opens", "java.base/jdk.internal.misc=ALL-UNNAMED", "-cp", classPath, main);
        builder.command().addAll(List.of(args));
        return builder;
    }

    /** The command line of a JVM with these options, this JVM's {@code synod.keys} property, and {@code args}. */
    public static ProcessBuilder jvm(final List<String> options, final String... args)
    {
        final List<String> command = new ArrayList<>(List.of(java()));
        final String keys = System.getProperty("synod.keys");
        if (keys != null)
        {
            command.add("-Dsynod.keys=" + keys);
        }
        command.addAll(options);
        command.addAll(List.of(args));
        return new ProcessBuilder(command);
    }

    /**
     * Runs a system command, such as {@code mount}, and discards its output. Returns whether the program exists and has
     * exited with 0 within ten seconds.
     */
    public static boolean isDone(final String... command)
    {
        final JavaProcess program = new JavaProcess(command[0], null);
        try
        {
            program.start(new ProcessBuilder(command).redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD));
        }
        catch (final UncheckedIOException notInstalled)
        {
            return false;
        }
        return program.awaitExitCode(10) == 0;
    }

    /** Runs a process to its end, and returns all that it has printed. */
    public static String outputOf(final ProcessBuilder builder) throws IOException, InterruptedException
    {
        final Process started = builder.redirectErrorStream(true).start();
        try
        {
            final String printed = new String(started.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            started.waitFor();
            return printed;
        }
        finally
        {
            started.destroyForcibly();
        }
    }

    public void start(final ProcessBuilder builder)
    {
        if (isAlive())
        {
            throw new IllegalStateException(name + " runs already: kill or stop it first");
        }
        if (log != null)
        {
            redirect(builder, ProcessBuilder.Redirect.appendTo(log.toFile()));
        }
        try
        {
            process = builder.start();
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(name + " cannot be started: " + ex.getMessage(), ex);
        }
        isPaused = false;
        isEnded = false;
    }

    protected void redirect(final ProcessBuilder builder, final ProcessBuilder.Redirect toLog)
    {
        builder.redirectErrorStream(true).redirectOutput(toLog);
    }

    /** The current process, for its streams and its exit code. Null before the first start. */
    public final Process process()
    {
        return process;
    }

    public final boolean isAlive()
    {
        return process != null && process.isAlive();
    }

    /** Whether the process is alive, and was not killed, stopped or paused. */
    public final boolean isRunning()
    {
        return !isEnded && !isPaused && process.isAlive();
    }

    public final boolean isPaused()
    {
        return isPaused;
    }

    /** Whether the process has not started yet, or was asked to exit. */
    public final boolean isEnded()
    {
        return isEnded;
    }

    /** Whether the process has exited without being asked to. */
    public final boolean hasDied()
    {
        return !isEnded && !process.isAlive();
    }

    /** Declares that the process will exit by itself, so that {@link #hasDied} does not report that exit. */
    public final void expectExit()
    {
        isEnded = true;
    }

    /** Sends SIGKILL if the process is running, and does not wait for the exit. */
    public final void kill()
    {
        isEnded = true;
        // Signal only a live process, because the pid of one that has exited may have been reused.
        if (isAlive())
        {
            all().forEach(ProcessHandle::destroyForcibly);
        }
    }

    /** Closes the process's standard input. A process that watches its input then shuts down cleanly. */
    public final void stop()
    {
        checkAlive();
        isEnded = true;
        try
        {
            process.getOutputStream().close();
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /** Sends SIGTERM if the process is running. */
    public final void terminate()
    {
        isEnded = true;
        if (process != null)
        {
            process.destroy();
        }
    }

    /** Waits for the process to exit, and kills it after the timeout. Returns false if it was killed. */
    public final boolean awaitEnd(final long seconds)
    {
        boolean hasEnded = process == null;
        try
        {
            hasEnded = hasEnded || process.waitFor(seconds, TimeUnit.SECONDS);
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
        }
        if (!hasEnded)
        {
            kill();
        }
        return hasEnded;
    }

    /** Like {@link #awaitEnd}, but returns the exit code, or -1 if the process was killed after the timeout. */
    public final int awaitExitCode(final long seconds)
    {
        return awaitEnd(seconds) && process != null ? process.exitValue() : -1;
    }

    /** Sends SIGSTOP, which the process cannot notice. Works on Linux and macOS. */
    public final void pause()
    {
        signal("-STOP");
        isPaused = true;
    }

    public final void resume()
    {
        signal("-CONT");
        isPaused = false;
    }

    private void signal(final String signal)
    {
        checkAlive();
        if (!process.supportsNormalTermination())
        {
            throw new UnsupportedOperationException("processes can be paused on Linux and macOS only");
        }
        final List<String> command = new ArrayList<>(List.of("kill", signal));
        all().forEach(each -> command.add(Long.toString(each.pid())));
        if (!isDone(command.toArray(String[]::new)))
        {
            throw new IllegalStateException("'" + String.join(" ", command) + "' failed");
        }
    }

    /** The process and its descendants. */
    protected final Stream<ProcessHandle> all()
    {
        return Stream.concat(Stream.of(process.toHandle()), process.descendants());
    }

    private void checkAlive()
    {
        if (isEnded || !process.isAlive())
        {
            throw new IllegalStateException(name + " does not run" + (hasDied() ? this : ""));
        }
    }

    /** All output of the process, across restarts. */
    public final String output()
    {
        try
        {
            return Files.exists(log) ? new String(Files.readAllBytes(log), StandardCharsets.UTF_8) : "";
        }
        catch (final IOException ex)
        {
            return log + " cannot be read: " + ex;
        }
    }

    /** The last lines of {@link #output}. */
    public final List<String> lastLines(final int count)
    {
        final List<String> lines = output().lines().toList();
        return lines.subList(Math.max(0, lines.size() - count), lines.size());
    }

    /** Describes the process's state and its last lines of output, for failure messages. */
    @Override
    public String toString()
    {
        final String state = process == null ? "was not started" : process.isAlive() ? isPaused ? "paused" : "runs" :
            isEnded ? "was stopped" : "exited unexpectedly with code " + process.exitValue();
        final List<String> lines = log == null ? List.of() : lastLines(LAST_LINES);
        return "\n" + name + " (" + state + ") has printed " +
            (lines.isEmpty() ? "nothing" : ":\n  " + String.join("\n  ", lines));
    }
}
