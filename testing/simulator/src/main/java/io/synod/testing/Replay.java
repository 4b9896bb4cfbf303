// SPDX-License-Identifier: Apache-2.0
package io.synod.testing;

import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.function.Supplier;

import org.agrona.CloseHelper;

import io.synod.MachineContext;
import io.synod.ReplicatedStateMachine;
import io.synod.StateMachineFault;
import io.synod.protocol.ConfigException;

/**
 * Runs a state machine over a real log, to test that new code replays it exactly as the old code does.
 * <pre>{@code
 * Replay.of(Path.of("backup")).compare(OldBank::new, Bank::new);
 * }</pre>
 * If both versions cannot be on one class path, let the old code {@link #record} its results in a file, and {@link
 * #check} the new code against that file later.
 * <p>
 * A replay starts at the log's oldest usable snapshot, if there is one. After the restore, and after each command,
 * timer and activation of a version, it compares the result, the changed timers and the digest. It changes no file of
 * the log. A state machine that is {@link AutoCloseable} is closed afterward.
 */
public final class Replay
{
    private static final String HEAD = "synod-replay 1";

    private final Path path;
    private final StoredLog log;

    private Replay(final Path path, final String logName)
    {
        this.path = path;
        try
        {
            log = StoredLog.find(path, logName);
        }
        catch (final IOException ex)
        {
            throw unreadable(ex);
        }
    }

    /**
     * Selects a cluster's main log.
     *
     * @param path a file or directory that {@code synod backup} has written, or the data directory of a stopped member.
     * @throws ConfigException if the path is neither.
     */
    public static Replay of(final Path path)
    {
        return new Replay(path, null);
    }

    /**
     * Selects a named log.
     *
     * @param path    a directory that {@code synod backup} has written, or the data directory of a stopped member.
     * @param logName the log's name.
     * @throws ConfigException if the path has no such log.
     */
    public static Replay of(final Path path, final String logName)
    {
        return new Replay(path, Objects.requireNonNull(logName, "logName must not be null"));
    }

    /** Returns a context for {@link io.synod.MachineKind#create}. It never leads, and has no access to other logs. */
    public MachineContext context()
    {
        return log;
    }

    /**
     * Replays the log with the old code, and then with the new code.
     *
     * @param oldCode returns a new instance in its initial state.
     * @param newCode returns a new instance in its initial state.
     * @return the number of commands that were compared.
     * @throws AssertionError at the first difference, or if either code throws.
     */
    public long compare(
        final Supplier<? extends ReplicatedStateMachine> oldCode,
        final Supplier<? extends ReplicatedStateMachine> newCode)
    {
        try
        {
            final Path results = Files.createTempFile("synod-replay-", ".txt");
            try
            {
                record(oldCode, results);
                return check(newCode, results);
            }
            finally
            {
                Files.delete(results);
            }
        }
        catch (final IOException ex)
        {
            throw unreadable(ex);
        }
    }

    /**
     * Replays the log, and writes a line for each command, timer and restore to a text file. A line includes the first
     * bytes of the command's result.
     *
     * @param oldCode returns a new instance in its initial state.
     * @param results the file, which is replaced if it exists.
     * @return the number of commands that were replayed.
     * @throws AssertionError if the code throws.
     */
    public long record(final Supplier<? extends ReplicatedStateMachine> oldCode, final Path results)
    {
        try (BufferedWriter out = Files.newBufferedWriter(results))
        {
            out.write(HEAD + '\n');
            return run(oldCode.get(), "the old code", step -> out.write(step.line() + '\n'));
        }
        catch (final IOException ex)
        {
            throw unreadable(ex);
        }
    }

    /**
     * Replays the log, and compares each step with a recording.
     *
     * @param newCode returns a new instance in its initial state.
     * @param results a file that {@link #record} has written for the same log.
     * @return the number of commands that were compared.
     * @throws AssertionError at the first difference, or if the code throws.
     */
    public long check(final Supplier<? extends ReplicatedStateMachine> newCode, final Path results)
    {
        try (BufferedReader in = Files.newBufferedReader(results))
        {
            if (!HEAD.equals(in.readLine()))
            {
                throw new ConfigException(results + " was not written by Replay.record, or by a newer release");
            }
            return run(newCode.get(), "the new code", step -> ReplayStep.parse(in.readLine()).assertSame(step));
        }
        catch (final IOException ex)
        {
            throw unreadable(ex);
        }
    }

    private long run(final ReplicatedStateMachine machine, final String who, final ReplayedMachine.Steps steps)
        throws IOException
    {
        final ReplayedMachine replayed = new ReplayedMachine(machine, steps);
        try
        {
            log.replay(replayed);
            return replayed.finish();
        }
        catch (final StateMachineFault fault)
        {
            replayed.throwFailure();
            throw new AssertionError(who + (fault.getCause() == null ? " cannot replay the log: " + fault.getMessage() :
                " throws at " + replayed.current() + ": " + fault.getCause()), fault.getCause());
        }
        finally
        {
            CloseHelper.close(machine instanceof final AutoCloseable resources ? resources : null);
        }
    }

    private UncheckedIOException unreadable(final IOException cause)
    {
        return new UncheckedIOException("the replay of " + path + " has failed: " + cause, cause);
    }
}
