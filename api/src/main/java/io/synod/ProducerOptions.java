// SPDX-License-Identifier: Apache-2.0
package io.synod;

import java.time.Duration;
import java.util.OptionalLong;

import io.synod.annotation.Internal;

/**
 * The options of {@link OrderedLog#openProducer}. Instances are immutable: each {@code with} method returns a copy, or
 * throws {@link IllegalArgumentException} for an invalid value.
 */
public final class ProducerOptions
{
    private static final long NEXT_EPOCH = 0;

    // Members reject values above these limits.
    private static final long MAX_START = 1L << 61;
    private static final Duration MAX_EXPIRY = Duration.ofDays(366);

    private static final ProducerOptions DEFAULTS =
        new ProducerOptions(NEXT_EPOCH, 0, Duration.ofDays(7), false, false);

    private final long epoch;
    private final long startAfter;
    private final Duration expiry;
    private final boolean hasLongAppends;
    private final boolean isLookup;

    private ProducerOptions(
        final long epoch, final long startAfter, final Duration expiry, final boolean hasLongAppends,
        final boolean isLookup)
    {
        this.epoch = epoch;
        this.startAfter = startAfter;
        this.expiry = expiry;
        this.hasLongAppends = hasLongAppends;
        this.isLookup = isLookup;
    }

    /**
     * Returns the default options. The producer takes the next epoch, the commands of a new name are numbered from 1,
     * and the name expires after 7 days without use.
     */
    public static ProducerOptions defaults()
    {
        return DEFAULTS;
    }

    /**
     * Uses an epoch that the application assigns, such as a fencing token. Opening fails with {@link
     * io.synod.failure.Reason#PRODUCER_FENCED} if the name already has a higher epoch. If the epochs are equal, the new
     * producer takes over the name.
     *
     * @param newEpoch from 1 to 2<sup>61</sup>.
     */
    public ProducerOptions withEpoch(final long newEpoch)
    {
        return new ProducerOptions(checked("epoch", newEpoch, 1), startAfter, expiry, hasLongAppends, isLookup);
    }

    /**
     * Sets the {@linkplain LogProducer#lastNumber last number} for a name that is new or has expired. It has no effect
     * if the log knows the name, unless its last number is 0 and {@link #withEpoch} raises its epoch.
     *
     * @param number from 0 to 2<sup>61</sup>.
     */
    public ProducerOptions withStartAfter(final long number)
    {
        return new ProducerOptions(
            epoch, checked("number to start after", number, 0), expiry, hasLongAppends, isLookup);
    }

    /**
     * Sets how long the log remembers the name after its last use.
     *
     * @param newExpiry from 1 millisecond to 366 days.
     */
    public ProducerOptions withExpiry(final Duration newExpiry)
    {
        if (newExpiry.compareTo(Duration.ofMillis(1)) < 0 || newExpiry.compareTo(MAX_EXPIRY) > 0)
        {
            throw new IllegalArgumentException(
                "a producer's expiry must be from 1 millisecond to 366 days, but is " + newExpiry);
        }
        return new ProducerOptions(epoch, startAfter, newExpiry, hasLongAppends, isLookup);
    }

    /**
     * Lifts the client's limits on an atomic append, so that it may have whatever the leader accepts in one entry. A
     * longer one still fails with {@code TOO_LONG}, but only after it was sent, and the appends behind it fail too.
     * The client does not limit the bytes of the atomic appends in flight either, so the caller must do that.
     */
    @Internal
    public ProducerOptions withLongAppends()
    {
        return new ProducerOptions(epoch, startAfter, expiry, true, isLookup);
    }

    @Internal
    public boolean hasLongAppends()
    {
        return hasLongAppends;
    }

    /**
     * Only asks whether the log knows the name, and changes nothing. Opening always fails: with {@code PRODUCER_FENCED}
     * if it does, and with {@code PRODUCER_EXPIRED} if it does not.
     */
    @Internal
    public ProducerOptions asLookup()
    {
        return new ProducerOptions(epoch, startAfter, expiry, hasLongAppends, true);
    }

    @Internal
    public boolean isLookup()
    {
        return isLookup;
    }

    private static long checked(final String what, final long value, final long least)
    {
        if (value < least || value > MAX_START)
        {
            throw new IllegalArgumentException(
                "a producer's " + what + " must be from " + least + " to 2^61, but is " + value);
        }
        return value;
    }

    /** Returns the epoch; empty if the producer takes the next one. */
    public OptionalLong epoch()
    {
        return epoch == NEXT_EPOCH ? OptionalLong.empty() : OptionalLong.of(epoch);
    }

    public long startAfter()
    {
        return startAfter;
    }

    public Duration expiry()
    {
        return expiry;
    }
}
