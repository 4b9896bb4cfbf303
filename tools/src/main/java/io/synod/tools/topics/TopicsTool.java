// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.topics;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import picocli.CommandLine.Command;

import io.synod.NamedLogs;
import io.synod.support.Daemon;
import io.synod.tools.cli.LogsTool;
import io.synod.topics.Topics;

/** The base of the commands for topics and consumer groups. */
@Command(footer = {
    "",
    "Exit codes: 0 success; 1 the cluster rejected the request, or a record could not be sent or read; 2 usage " +
        "error or a missing right; 3 the cluster does not respond."
})
abstract class TopicsTool extends LogsTool
{
    static final String TOPIC = "The topic's name.";

    private static final long SHORT_WAIT_NS = TimeUnit.SECONDS.toNanos(5);

    abstract int run(Topics topics) throws InterruptedException;

    @Override
    public final int run(final NamedLogs logs) throws InterruptedException
    {
        return run(Topics.on(logs));
    }

    /** How long to wait for one partition, so that an unavailable one does not use up the command's timeout. */
    final Duration partitionTimeout()
    {
        return Duration.ofNanos(Math.max(timeoutNs() / 6, Math.min(timeoutNs() / 2, SHORT_WAIT_NS)));
    }

    /** Runs a blocking call under the command's timeout. A call that times out runs on until the client is closed. */
    final <T> T await(final Callable<T> call) throws InterruptedException
    {
        final FutureTask<T> task = new FutureTask<>(call);
        Daemon.start("synod-request", task);
        try
        {
            return task.get(timeoutNs(), TimeUnit.NANOSECONDS);
        }
        catch (final ExecutionException ex)
        {
            throw ex.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(ex.getCause());
        }
        catch (final TimeoutException ex)
        {
            throw timedOut();
        }
    }
}
