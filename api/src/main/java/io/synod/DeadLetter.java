// SPDX-License-Identifier: Apache-2.0
package io.synod;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

import io.synod.annotation.Internal;

/** A record that a listener has given up on, with its origin and the cause. See {@link ErrorPolicy#deadLetter}. */
public final class DeadLetter
{
    private final Attempts.Origin origin;
    private final Attempts.Failed failed;
    private final int attempts;
    private final List<Supplier<CompletableFuture<?>>> releases = new CopyOnWriteArrayList<>();

    /** Stores dead letters. {@code Topic} implements this interface; implement it yourself to store them elsewhere. */
    @FunctionalInterface
    public interface Target
    {
        /**
         * Stores a dead letter. The listener's thread calls this method, so it should not block.
         *
         * @return a future that completes once the dead letter is durable. If it fails with a
         *         {@linkplain io.synod.failure.Reason#isTransient transient} {@link SynodException}, the listener sends
         *         the dead letter again. Any other failure stops the listener at the record.
         */
        CompletableFuture<?> sendDeadLetter(DeadLetter letter);
    }

    DeadLetter(final Attempts.Origin origin, final Attempts.Failed failed, final int attempts)
    {
        this.origin = origin;
        this.failed = failed;
        this.attempts = attempts;
    }

    /** Returns the name of the topic, or the {@linkplain OrderedLog#logName name of the log}. */
    public String source()
    {
        return origin.source();
    }

    /** Returns the record's partition; empty if it comes from the listener of a log. */
    public OptionalInt partition()
    {
        return origin.partition();
    }

    /** Returns the consumer group, or the name of the log's listener; empty if there is none. */
    public Optional<String> group()
    {
        return origin.group();
    }

    /** Returns the record's sequence in its partition or log. */
    public long sequence()
    {
        return failed.sequence();
    }

    /** Returns when the leader received the record. */
    public Instant time()
    {
        return Instant.ofEpochSecond(0, failed.timeNs());
    }

    /** Returns a copy of the command as it is in the log. For a topic, that includes the key and the headers. */
    public byte[] command()
    {
        return failed.command().clone();
    }

    /** Returns what the handler or the codec threw at the last attempt. */
    public Throwable cause()
    {
        return failed.cause();
    }

    /** Returns true if the record could not be decoded, and false if the handler threw. */
    public boolean isUndecodable()
    {
        return failed.isUndecodable();
    }

    /** Returns how many times this listener has tried the record, at least 1. */
    public int attempts()
    {
        return attempts;
    }

    /**
     * Lets a target that detects repetitions know when the reader will no longer repeat this letter. Call this before
     * the letter is acknowledged. The action must not block, and never runs if the reader crashes.
     *
     * @hidden
     */
    @SuppressWarnings("InvalidBlockTag")
    @Internal
    public void releaseWith(final Supplier<CompletableFuture<?>> release)
    {
        releases.add(release);
    }

    List<Supplier<CompletableFuture<?>>> releases()
    {
        return releases;
    }

    @Override
    public String toString()
    {
        return "DeadLetter[" + origin.describe(sequence()) + ", cause=" + cause() + "]";
    }
}
