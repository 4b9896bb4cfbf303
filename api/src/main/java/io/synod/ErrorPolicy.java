// SPDX-License-Identifier: Apache-2.0
package io.synod;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

import io.synod.annotation.Internal;
import io.synod.support.Causes;

/**
 * What a listener does if its handler throws, or a record cannot be decoded. It applies to logs and topics alike. The
 * listener first uses up its retries, and then stops, skips the record, or sends it to a dead-letter topic:
 * <pre>{@code
 * ErrorPolicy policy = ErrorPolicy.deadLetter(failedOrders).withRetries(3);
 * }</pre>
 * Later records of the same log or partition wait meanwhile, so the order is kept. Other partitions continue.
 * <p>
 * Some failures are not the record's fault, so they stop the whole listener under every policy: an {@link Error}, and
 * an exception that was caused by an interrupt or by a closed Synod client.
 * <p>
 * Instances are immutable: each modifier returns a copy, or throws {@link IllegalArgumentException} for an invalid
 * value.
 */
public final class ErrorPolicy
{
    /** The number of retries that stands for no limit. */
    public static final int UNLIMITED = Integer.MAX_VALUE;

    private static final Duration MIN_BACKOFF = Duration.ofMillis(1);
    private static final Duration MAX_BACKOFF = Duration.ofDays(1);

    private final boolean skips;
    /** Null unless the policy sends dead letters. */
    private final DeadLetter.Target target;
    private int retries;
    private Duration firstBackoff = Duration.ofMillis(100);
    private Duration maxBackoff = Duration.ofSeconds(30);
    private List<Class<? extends Exception>> notRetried = List.of();
    private boolean isConfined;

    private ErrorPolicy(final boolean skips, final DeadLetter.Target target)
    {
        this.skips = skips;
        this.target = target;
    }

    /** Returns the default policy: the listener stops at the record, and a restart delivers it again. */
    public static ErrorPolicy stop()
    {
        return new ErrorPolicy(false, null);
    }

    /** Returns the policy that retries until the record succeeds; the same as {@code stop().withRetries(UNLIMITED)}. */
    public static ErrorPolicy retry()
    {
        return stop().withRetries(UNLIMITED);
    }

    /** Returns the policy that logs the failure, counts it, and continues with the next record. */
    public static ErrorPolicy skip()
    {
        return new ErrorPolicy(true, null);
    }

    /**
     * Returns the policy that stores the record elsewhere, and then continues with the next one. The listener moves
     * past the record only after the target has acknowledged it, so the record is never lost. After a crash, the
     * listener sends it again, which a {@code Topic} ignores if the listener has a group or a name. The listener waits
     * while the target is unavailable, and stops if the target rejects the record.
     *
     * @param target usually an open {@code Topic}.
     */
    public static ErrorPolicy deadLetter(final DeadLetter.Target target)
    {
        return new ErrorPolicy(false, Objects.requireNonNull(target, "target must not be null"));
    }

    /**
     * Sets how many times a failed record is delivered again. The default is 0. The count starts again when the
     * listener restarts, or the partition moves to another consumer.
     *
     * @param count from 0 to {@link #UNLIMITED}.
     */
    public ErrorPolicy withRetries(final int count)
    {
        if (count < 0)
        {
            throw new IllegalArgumentException("retries=" + count + " must not be negative");
        }
        return with(copy -> copy.retries = count);
    }

    /**
     * Sets the delay before a retry, which doubles with each one. The default is from 100 milliseconds to 30 seconds.
     *
     * @param first the delay before the first retry, at least 1 millisecond.
     * @param max   the longest delay, from {@code first} to a day.
     */
    public ErrorPolicy withBackoff(final Duration first, final Duration max)
    {
        Objects.requireNonNull(first, "first must not be null");
        Objects.requireNonNull(max, "max must not be null");
        if (first.compareTo(MIN_BACKOFF) < 0 || max.compareTo(first) < 0 || max.compareTo(MAX_BACKOFF) > 0)
        {
            throw new IllegalArgumentException("the backoff from " + first + " to " + max + " must start at 1 ms or " +
                "more, must not decrease, and must end at a day or less");
        }
        return with(copy ->
        {
            copy.firstBackoff = first;
            copy.maxBackoff = max;
        });
    }

    /**
     * Disables retries for failures that would only repeat. Each call adds a type.
     *
     * @param type matches the exception, its subclasses, and any exception that has one of these among its causes.
     */
    public ErrorPolicy withoutRetriesFor(final Class<? extends Exception> type)
    {
        Objects.requireNonNull(type, "type must not be null");
        return with(copy -> copy.notRetried = Stream.concat(notRetried.stream(), Stream.of(type)).toList());
    }

    /**
     * Stops only the affected partition, instead of the whole listener. Besides a failed record, this covers a rejected
     * dead letter, unread records that retention has deleted, and a stored offset that is not valid for its partition.
     * The stopped partition stays assigned to its consumer. It continues when it is resumed or moves to another
     * consumer. This setting has no effect on the listener of a log.
     */
    public ErrorPolicy confinedToPartition()
    {
        return with(copy -> copy.isConfined = true);
    }

    /**
     * Returns where dead letters go, if the policy sends any.
     *
     * @hidden
     */
    @SuppressWarnings("InvalidBlockTag")
    @Internal
    public Optional<DeadLetter.Target> target()
    {
        return Optional.ofNullable(target);
    }

    boolean skips()
    {
        return skips;
    }

    boolean isConfined()
    {
        return isConfined;
    }

    /** Whether a record is delivered again after this many failed attempts. */
    boolean retries(final int attempts, final Throwable thrown)
    {
        return (retries == UNLIMITED || attempts <= retries) &&
            Causes.chainOf(thrown).noneMatch(cause -> notRetried.stream().anyMatch(type -> type.isInstance(cause)));
    }

    /** Returns the delay before the next retry. {@code attempts} counts the failed attempts, and is at least 1. */
    long backoffNs(final int attempts)
    {
        final long firstNs = firstBackoff.toNanos();
        final boolean overflows = attempts > Long.numberOfLeadingZeros(firstNs);
        return overflows ? maxBackoff.toNanos() : Math.min(firstNs << (attempts - 1), maxBackoff.toNanos());
    }

    private ErrorPolicy with(final Consumer<ErrorPolicy> change)
    {
        final ErrorPolicy copy = new ErrorPolicy(skips, target);
        copy.retries = retries;
        copy.firstBackoff = firstBackoff;
        copy.maxBackoff = maxBackoff;
        copy.notRetried = notRetried;
        copy.isConfined = isConfined;
        change.accept(copy);
        return copy;
    }

    @Override
    public String toString()
    {
        return "ErrorPolicy[retries=" + (retries == UNLIMITED ? "unlimited" : retries) + ", then " +
            (target != null ? "dead letter to " + target : skips ? "skip" : "stop") +
            (isConfined ? ", confined to the partition]" : "]");
    }
}
