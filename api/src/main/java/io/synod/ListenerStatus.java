// SPDX-License-Identifier: Apache-2.0
package io.synod;

import java.util.List;
import java.util.Optional;

/**
 * The health of a listener or consumer at one moment, for health checks and metrics. The counts start at 0 when the
 * listener starts, and never decrease.
 *
 * @param state       the summary.
 * @param cause       why the listener has stopped, if the state is {@link State#FAILED}; otherwise why it is
 *                    {@linkplain #isStalled stalled}.
 * @param failures    the records that the listener is retrying or has stopped at, in the order of their partitions.
 * @param retries how many times a record was delivered again after a failure.
 * @param skipped     the number of records that {@link ErrorPolicy#skip} has skipped.
 * @param deadLetters the number of records that the target of {@link ErrorPolicy#deadLetter} has acknowledged.
 * @param overtaken   the number of records that retention deleted before a topic's consumer had read them.
 */
public record ListenerStatus(
    State state, Optional<Throwable> cause, List<Failure> failures, long retries, long skipped, long deadLetters,
    long overtaken)
{
    /** The summary of a listener's health. */
    public enum State
    {
        /** No record is failing. The listener may be {@linkplain ListenerStatus#isStalled stalled} even so. */
        RUNNING,
        /** A record waits for a retry, or for its dead letter to be acknowledged. */
        RETRYING,
        /** At least one partition has stopped at a record. The others continue. */
        PARTITION_STOPPED,
        /** A failure has stopped the whole listener. */
        FAILED,
        /** The listener or its client was closed. */
        CLOSED
    }

    /**
     * A record that has failed. Later records of its partition or log wait for it.
     *
     * @param partition the partition; 0 for the listener of a log.
     * @param sequence  the record's sequence.
     * @param attempts how many times the record has failed.
     * @param isStopped true if the listener has stopped at the record; false if it continues automatically.
     * @param cause     the class and message of the last exception. It may contain any text from the record.
     */
    public record Failure(int partition, long sequence, int attempts, boolean isStopped, String cause)
    {
    }

    /** Copies the list. */
    public ListenerStatus
    {
        failures = List.copyOf(failures);
    }

    /**
     * Returns whether the listener or one of its partitions has been unable to read for several seconds: no member
     * serves it, there is no leader, or commands are waiting and do not arrive. {@link #cause} has the details. The
     * listener keeps trying.
     */
    public boolean isStalled()
    {
        return state != State.FAILED && cause.isPresent();
    }

    /** Returns false if the listener or one of its partitions is stalled, or has stopped because of a failure. */
    public boolean isHealthy()
    {
        return state != State.FAILED && state != State.PARTITION_STOPPED && !isStalled();
    }
}
