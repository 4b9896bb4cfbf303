// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.workloads;

import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import jakarta.transaction.RollbackException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.CorruptRecordException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.zookeeper.KeeperException;

import io.synod.SynodException;
import io.synod.failure.SynodFailure;
import io.synod.topics.PartitionException;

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

    /** Wraps a failure after which the manual tells only one kind of client to try again. */
    static final class Retry extends Exception
    {
        private static final long serialVersionUID = 1;

        Retry(final String message, final Throwable cause)
        {
            super(message, cause);
        }
    }

    private final String name;
    private final List<String> logs;
    private final Body body;
    private final Semaphore resumed = new Semaphore(0);

    /** See {@link Workload#logs} for {@code logs}. */
    Task(final String name, final List<String> logs, final Body body)
    {
        this.name = name;
        this.logs = logs;
        this.body = body;
    }

    /** Whether an application would simply retry, because the manual describes the failure as needing no operator. */
    static boolean isTransient(final Throwable thrown)
    {
        if (causesOf(thrown)
            .anyMatch(cause -> cause instanceof AuthenticationException || cause instanceof CorruptRecordException))
        {
            return false;
        }
        if (thrown instanceof Retry || thrown instanceof RollbackException)
        {
            return true;
        }
        final Optional<SynodFailure> failure = SynodException.failureOf(thrown);
        return failure.isPresent() ? failure.get().reason().isTransient() : causesOf(thrown).anyMatch(cause ->
            cause instanceof TimeoutException || cause instanceof RetriableException ||
            cause instanceof KeeperException.ConnectionLossException || isDatabaseDown(cause));
    }

    /** The SQL states of a lost connection, and of a server that is stopping or starting. */
    private static boolean isDatabaseDown(final Throwable cause)
    {
        return cause instanceof SQLException sql && String.valueOf(sql.getSQLState()).matches("08...|57P0[123]");
    }

    /** Tells the ledger that a task tries again, or throws the failure if it is permanent. */
    static void retryAfter(final String task, final Exception failure) throws Exception
    {
        if (!isTransient(failure))
        {
            throw failure;
        }
        Application.log(task + " tries again", failure);
        Event.RETRIED.report(task, describe(failure));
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
        final String partition = causesOf(error).filter(PartitionException.class::isInstance).findFirst()
            .map(cause -> Integer.toString(((PartitionException)cause).partition())).orElse("");
        Event.STOPPED.report(name,
            SynodException.failureOf(error).map(failure -> failure.reason().name()).orElse("NONE"), describe(error),
            logs.stream().map(log -> log.endsWith("/") ? log + partition : log).collect(Collectors.joining(",")));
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
            if (isTransient(ex))
            {
                Event.RETRIED.report(name, describe(ex));
            }
            else
            {
                stop(ex);
            }
        }
    }
}
