// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cli;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import picocli.CommandLine.Option;

import io.synod.NamedLogs;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.node.ClientConfig;
import io.synod.node.SynodClient;
import io.synod.support.Causes;

/**
 * The base of the commands that use several named logs. It connects a client, provides {@code --timeout}, and maps
 * failures to exit codes.
 */
public abstract class LogsTool extends ClientCommand
{
    @Option(
        names = "--timeout",
        paramLabel = "TIME",
        converter = TimeOption.class,
        description = "How long to wait for the cluster. Default: 30s.")
    private long timeoutNs = TimeUnit.SECONDS.toNanos(30);

    private SynodClient connected;

    /** Runs the command, and returns its exit code. An {@link IllegalArgumentException} is a usage error. */
    public abstract int run(NamedLogs logs) throws InterruptedException;

    @Override
    public final Integer call() throws InterruptedException
    {
        final ClientConfig config = config();
        try (CommandClient connection = CommandClient.connect(config))
        {
            connected = connection.client();
            return run(connected.logs());
        }
        catch (final IllegalArgumentException ex)
        {
            return printError(ex.getMessage(), Exit.USAGE);
        }
        catch (final SynodException ex)
        {
            return switch (ex.reason())
            {
                case TIMED_OUT, UNREACHABLE, NO_LEADER -> unreachable(ex.getMessage());
                case NOT_PERMITTED -> printError(ex.getMessage(), Exit.USAGE);
                default -> printError(ex.getMessage());
            };
        }
    }

    /** The connected client; valid during {@link #run}. */
    public final SynodClient client()
    {
        return connected;
    }

    /** The cluster's named logs; valid during {@link #run}. */
    public final NamedLogs logs()
    {
        return connected.logs();
    }

    public final long timeoutNs()
    {
        return timeoutNs;
    }

    public final <T> T await(final CompletableFuture<T> future) throws InterruptedException
    {
        try
        {
            return future.get(timeoutNs, TimeUnit.NANOSECONDS);
        }
        catch (final ExecutionException ex)
        {
            if (ex.getCause() instanceof TimeoutException)
            {
                throw timedOut();
            }
            throw new SynodException(Causes.reasonOf(ex), ex.getCause().getMessage(), ex);
        }
        catch (final TimeoutException ex)
        {
            throw timedOut();
        }
    }

    public final SynodException timedOut()
    {
        return new SynodException(
            Reason.TIMED_OUT, "no result within " + TimeOption.text(timeoutNs) + "; run 'synod doctor'");
    }

    public final void printTable(final List<List<String>> rows)
    {
        CommandText.table(rows, "").forEach(out()::println);
    }
}
