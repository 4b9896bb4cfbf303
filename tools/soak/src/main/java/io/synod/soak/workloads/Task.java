// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.workloads;

import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import jakarta.transaction.HeuristicMixedException;
import jakarta.transaction.RollbackException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.zookeeper.KeeperException;

import io.synod.SynodException;

/**
 * Runs a writer or a consumer on a dedicated thread. The task's body opens the clients that it needs, and uses them
 * until they fail. After a transient failure, the body runs again. After a permanent failure, the task reports the
 * error, and runs the body again only after the operator has followed the error's advice.
 */
final class Task implements Runnable
{
    /** Code that may throw. */
    interface Body
    {
        void run() throws Exception;
    }

    private final String name;
    private final Body body;
    private final Semaphore resumed = new Semaphore(0);

    Task(final String name, final Body body)
    {
        this.name = name;
        this.body = body;
    }

    /** Whether an application would simply retry, because the manual describes the failure as needing no operator. */
    static boolean isTransient(final Throwable thrown)
    {
        return causesOf(thrown).anyMatch(cause -> cause instanceof TimeoutException || cause instanceof IOException ||
            cause instanceof KeeperException.ConnectionLossException || cause instanceof RollbackException ||
            cause instanceof HeuristicMixedException || cause instanceof RetriableException ||
            cause instanceof AuthenticationException) ||
            SynodException.failureOf(thrown).map(failure -> failure.reason().isTransient()).orElse(false);
    }

    static Stream<Throwable> causesOf(final Throwable thrown)
    {
        return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause);
    }

    static String describe(final Throwable thrown)
    {
        return causesOf(thrown).filter(cause -> !(cause instanceof ExecutionException)).map(Throwable::toString)
            .collect(Collectors.joining(" <- "));
    }

    /** Reports an error, and waits for the operator. */
    void stop(final Throwable error) throws InterruptedException
    {
        Event.STOPPED.report(name,
            SynodException.failureOf(error).map(failure -> failure.reason().name()).orElse("NONE"), describe(error));
        resumed.acquire();
    }

    void resume()
    {
        resumed.release();
    }

    @Override
    public void run()
    {
        try
        {
            while (true)
            {
                runOnce();
                Thread.sleep(500);
            }
        }
        catch (final InterruptedException ex)
        {
            Event.VIOLATION.report("a task was interrupted", name);
        }
    }

    private void runOnce() throws InterruptedException
    {
        try
        {
            body.run();
        }
        catch (final Exception | LinkageError ex)
        {
            Application.log(name + " has failed", ex);
            if (!isTransient(ex))
            {
                stop(ex);
            }
        }
    }
}
