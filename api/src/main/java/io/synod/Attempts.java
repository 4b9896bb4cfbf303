// SPDX-License-Identifier: Apache-2.0
package io.synod;

import java.lang.System.Logger.Level;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;

import io.synod.annotation.Internal;
import io.synod.failure.Reason;
import io.synod.support.Causes;

/**
 * Applies an {@link ErrorPolicy} to one log or partition: tells its reader whether to retry a failed record, skip it or
 * stop. Later records wait for a failed record, so at most one record is failing at a time. This class has no thread
 * and no clock: the reader reports a failure, and then calls {@link #next} until it may continue. Only {@link #failure}
 * and the methods about commits are thread-safe.
 *
 * @hidden
 */
@SuppressWarnings("InvalidBlockTag")
@Internal
public final class Attempts
{
    /**
     * What the reader does with its next record.
     *
     * @hidden
     */
    public enum Step
    {
        /** Calls the handler, and then {@link #clear} or {@link #onFailure}. */
        DELIVER,
        /** Calls {@link #next} again after {@link #waitNs}, or when {@link #sending} completes. */
        WAIT,
        /** Moves its position past the record, which was skipped. */
        SKIP,
        /** Moves its position past the record, whose dead letter was acknowledged. */
        DEAD_LETTER,
        /** Stays at the record; see {@link #stopCause}. */
        STOP
    }

    /**
     * The log or topic, and the group or listener that reads it. The partition is empty for a log.
     *
     * @hidden
     */
    public record Origin(String source, OptionalInt partition, Optional<String> group)
    {
        String describe(final long sequence)
        {
            return (partition.isPresent() ?
                "record " + sequence + " of partition " + partition.getAsInt() + " of the topic '" + source + "'" :
                "command " + sequence + " of the log '" + source + "'") +
                group.map(name -> (partition.isPresent() ? " in the group '" : " in the listener '") + name + "'")
                .orElse("");
        }
    }

    /**
     * One failed attempt. If the record is undecodable, the cause of {@code thrown} is the codec's exception.
     *
     * @hidden
     */
    @SuppressWarnings("ArrayRecordComponent")
    public record Failed(long sequence, long timeNs, byte[] command, Throwable thrown, boolean isUndecodable)
    {
        Throwable cause()
        {
            return isUndecodable && thrown.getCause() != null ? thrown.getCause() : thrown;
        }
    }

    private enum Phase
    {
        CLEAR, RETRYING, SKIPPING, SENDING, STOPPED
    }

    private final ErrorPolicy policy;
    private final Origin origin;
    private final ErrorReports reports;
    private final UncommittedLetters uncommitted = new UncommittedLetters();
    private Phase phase = Phase.CLEAR;
    private Failed failed;
    private int attempts;
    private int failedSends;
    private long dueNs;
    /** Null unless a dead letter is in flight. Completes with the target's failure, or with null on success. */
    private CompletableFuture<Throwable> sending;
    private DeadLetter letter;
    private Throwable stopCause;
    private volatile ListenerStatus.Failure failure;

    public Attempts(final ErrorPolicy policy, final Origin origin, final ErrorReports reports)
    {
        this.policy = Objects.requireNonNull(policy, "policy must not be null");
        this.origin = origin;
        this.reports = reports;
    }

    /** Returns whether a failure is unrelated to the record, and so stops the whole listener under every policy. */
    public static boolean isFatal(final Throwable thrown)
    {
        return thrown instanceof Error || Causes.chainOf(thrown)
            .anyMatch(cause -> cause instanceof InterruptedException || Causes.hasReason(cause, Reason.CLOSED));
    }

    /** Returns whether the next record has failed at least once. */
    public boolean isFailing()
    {
        return phase != Phase.CLEAR;
    }

    public boolean isStopped()
    {
        return phase == Phase.STOPPED;
    }

    /** Returns the failure of the next record. Any thread may call this. */
    public Optional<ListenerStatus.Failure> failure()
    {
        return Optional.ofNullable(failure);
    }

    /** Call this when the reader has handled its record, or has moved to another one. */
    public void clear()
    {
        phase = Phase.CLEAR;
        failed = null;
        attempts = 0;
        failedSends = 0;
        sending = null;
        letter = null;
        stopCause = null;
        failure = null;
    }

    /** Call this when the handler or the codec has thrown. */
    public void onFailure(final Failed attempt, final long nowNs)
    {
        failed = attempt;
        attempts = attempts == Integer.MAX_VALUE ? attempts : attempts + 1;
        final Throwable thrown = attempt.thrown();
        if (isFatal(thrown))
        {
            stop(attempt.sequence(), thrown, attempt.cause());
        }
        else if (policy.retries(attempts, thrown))
        {
            dueNs = nowNs + policy.backoffNs(attempts);
            enter(Phase.RETRYING);
            reports.log(attempts == 1 ? Level.WARNING : Level.DEBUG,
                origin.describe(attempt.sequence()) + " has failed, and will be retried", attempt.cause());
        }
        else if (policy.skips() || policy.target().isPresent())
        {
            dueNs = nowNs;
            enter(policy.skips() ? Phase.SKIPPING : Phase.SENDING);
        }
        else
        {
            stop(attempt.sequence(), thrown, attempt.cause());
        }
    }

    /** Stops the reader at a record that it cannot fetch. There is nothing to retry or send as a dead letter. */
    public void onUnreadable(final long sequence, final Throwable thrown)
    {
        attempts = 1;
        stop(sequence, thrown, thrown);
    }

    private void enter(final Phase next)
    {
        phase = next;
        publish(failed.sequence(), failed.cause());
    }

    private void stop(final long sequence, final Throwable thrown, final Throwable cause)
    {
        phase = Phase.STOPPED;
        stopCause = thrown;
        publish(sequence, cause);
        if (isConfined())
        {
            reports.log(Level.ERROR, "a partition has stopped at " + origin.describe(sequence) + ". Fix the cause " +
                "and resume the partition, or reset the group", thrown);
        }
    }

    private void publish(final long sequence, final Throwable cause)
    {
        failure = new ListenerStatus.Failure(
            origin.partition().orElse(0), sequence, attempts, phase == Phase.STOPPED, cause.toString());
    }

    public Throwable stopCause()
    {
        return stopCause;
    }

    /** Returns whether only this partition has stopped, while the rest of the listener continues. */
    public boolean isConfined()
    {
        return phase == Phase.STOPPED && policy.isConfined() && origin.partition().isPresent() && !isFatal(stopCause);
    }

    /** Decides what the reader does with its next record, and sends a dead letter if one is due. */
    public Step next(final long nowNs)
    {
        return switch (phase)
        {
            case CLEAR -> Step.DELIVER;
            case RETRYING -> nowNs - dueNs < 0 ? Step.WAIT : retry();
            case SKIPPING -> skip();
            case SENDING -> send(nowNs);
            case STOPPED -> Step.STOP;
        };
    }

    private Step retry()
    {
        reports.onRetry();
        return Step.DELIVER;
    }

    private Step skip()
    {
        reports.onSkipped();
        reports.log(Level.WARNING, origin.describe(failed.sequence()) + " has failed, and was skipped", failed.cause());
        clear();
        return Step.SKIP;
    }

    private Step send(final long nowNs)
    {
        if (sending == null && nowNs - dueNs >= 0)
        {
            letter = new DeadLetter(origin, failed, attempts);
            sending = CompletableFuture.completedFuture(letter)
                .thenCompose(each -> policy.target().orElseThrow().sendDeadLetter(each)).handle((sent, ex) -> ex);
        }
        if (sending == null || !sending.isDone())
        {
            return Step.WAIT;
        }
        final Throwable rejection = sending.join();
        sending = null;
        if (rejection != null)
        {
            return onSendFailed(rejection.getCause() == null ? rejection : rejection.getCause(), nowNs);
        }
        uncommitted.add(letter);
        reports.onDeadLetter();
        reports.log(Level.WARNING,
            origin.describe(failed.sequence()) + " has failed, and was sent as a dead letter", failed.cause());
        clear();
        return Step.DEAD_LETTER;
    }

    private Step onSendFailed(final Throwable rejection, final long nowNs)
    {
        final Reason reason = Causes.reasonOf(rejection);
        final SynodException unsent = new SynodException(reason, "cannot send the dead letter of " +
            origin.describe(failed.sequence()) + ": " + rejection + ". The record failed with " + failed.cause(),
            rejection);
        if (reason.isTransient())
        {
            failedSends++;
            dueNs = nowNs + policy.backoffNs(failedSends);
            publish(failed.sequence(), unsent);
            reports.log(failedSends == 1 ? Level.WARNING : Level.DEBUG, unsent.getMessage(), rejection);
            return Step.WAIT;
        }
        unsent.addSuppressed(failed.cause());
        stop(failed.sequence(), unsent, unsent);
        return Step.STOP;
    }

    /** Returns the future for sending a dead letter, until {@link #next} has processed its outcome. It never fails. */
    public Optional<CompletableFuture<?>> sending()
    {
        return Optional.ofNullable(sending);
    }

    /** Returns whether the target of a dead letter waits for {@link #onCommitted}. */
    public boolean awaitsCommit()
    {
        return !uncommitted.isEmpty();
    }

    /** Call this when the reader's position is durable, so that the targets of earlier dead letters forget them. */
    public void onCommitted(final long nextSequence)
    {
        uncommitted.onCommitted(nextSequence);
    }

    /** Returns a future that completes when the targets know of the commits so far. It never fails. */
    public CompletableFuture<?> commitsReported()
    {
        return uncommitted.released();
    }

    /** Returns how long the reader can sleep after {@link Step#WAIT}, unless {@link #sending} completes. */
    public long waitNs(final long nowNs)
    {
        return phase == Phase.STOPPED || (sending != null && !sending.isDone()) ? Long.MAX_VALUE :
            sending != null ? 0 : Math.max(0, dueNs - nowNs);
    }
}
