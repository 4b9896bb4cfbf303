// SPDX-License-Identifier: Apache-2.0
package io.synod;

import java.util.List;
import java.util.concurrent.CompletableFuture;

import io.synod.failure.Reason;

/**
 * Appends to one log under a stable name, so that an application can safely resend commands after its own crash. Open
 * it with {@link OrderedLog#openProducer}.
 * <p>
 * <b>Numbers.</b> The application numbers its commands 1, 2, 3 and so on, and the log remembers the last number that it
 * has stored for the name. A command with that number or a lower one is a duplicate: its future succeeds, and nothing
 * is appended. Only numbers are compared, so a number must always stand for the same command.
 * <p>
 * <b>Epochs.</b> Opening a name starts a new epoch, and fences the previous producer with that name: no further
 * commands from that producer enter the log.
 * <p>
 * <b>Failures.</b> A producer resends automatically after a failover or an expired session. Futures fail with a
 * {@link SynodException} that has one of these reasons, or as for {@link OrderedLog#append}:
 * <ul>
 * <li>{@link Reason#PRODUCER_FENCED}: another producer has opened the name. This one is unusable.</li>
 * <li>{@link Reason#PRODUCER_EXPIRED}: the log does not know the producer's earlier numbers, so it cannot detect
 * duplicates. Open the name again with {@link ProducerOptions#withStartAfter}.</li>
 * <li>{@link Reason#CLUSTER_REPLACED}: a restore has lost acknowledged commands. Open the name again, and resend the
 * commands after {@link #lastNumber}.</li>
 * <li>{@link Reason#OUT_OF_ORDER}: the number is not the next one. Nothing was appended, and the producer still
 * accepts the next number.</li>
 * </ul>
 * <p>
 * <b>Threads.</b> Any thread may call these methods, but the calls must be made in the order of the numbers. Timeouts
 * and callbacks are as for {@link OrderedLog#append}.
 */
public interface LogProducer extends AutoCloseable
{
    /** The maximum length of a name: 128 characters. */
    int MAX_NAME_LENGTH = 128;

    /** The result for a command that is in the log, but whose sequence the log no longer remembers: 0. */
    long UNKNOWN_SEQUENCE = 0;

    String name();

    /** Returns the producer's epoch, from 1. */
    long epoch();

    /**
     * Returns the last number that was stored before this epoch began. It equals the initial value of {@link
     * #lastNumber}, unless an existing epoch was reopened with {@link ProducerOptions#withEpoch}.
     */
    long lastNumberBeforeEpoch();

    /**
     * Returns the last number that is known to be in the log; 0 if there is none. Right after the producer is opened,
     * the value is exact: no earlier producer with this name has stored a higher number, or ever will.
     */
    long lastNumber();

    /**
     * Appends a command, unless it is a duplicate. Blocks for capacity like {@link OrderedLog#append}.
     *
     * @param number  at least 1, and at most one more than the highest number so far.
     * @param command the command, which is copied.
     * @return the command's sequence, which for a duplicate is the sequence of the original; or
     *         {@link #UNKNOWN_SEQUENCE}.
     * @throws InterruptedException if this thread is interrupted while it waits for capacity.
     */
    CompletableFuture<Long> append(long number, byte[] command) throws InterruptedException;

    /**
     * Appends several commands atomically like {@link OrderedLog#appendAll}, unless all are duplicates. If only some
     * are, the future fails with {@link Reason#OUT_OF_ORDER}.
     *
     * @param firstNumber the number of the first command. Each further command takes the next number.
     * @param commands    the commands, which are copied.
     * @return the first command's sequence, or {@link #UNKNOWN_SEQUENCE}.
     * @throws InterruptedException if this thread is interrupted while it waits for capacity.
     */
    CompletableFuture<Long> appendAll(long firstNumber, List<byte[]> commands) throws InterruptedException;

    /**
     * Like {@link #appendAll}, but never blocks. If too many appends are in flight, nothing is sent, the numbers stay
     * unused, and the future fails with {@link java.util.concurrent.RejectedExecutionException}.
     */
    CompletableFuture<Long> appendAllAsync(long firstNumber, List<byte[]> commands);

    /**
     * Waits for the queued appends as {@link OrderedLog#close} does, and releases the producer's connection. The log
     * keeps the name's last number until the name expires.
     *
     * @throws SynodException with the number of appends that were not stored, unless the application learns of that
     *     from their futures. The producer is closed nevertheless.
     */
    @Override
    void close();

    /** Closes the producer without waiting. Unacknowledged appends fail, and may or may not be in the log. */
    default void abort()
    {
        close();
    }
}
