// SPDX-License-Identifier: Apache-2.0
package io.synod.messaging;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongPredicate;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.CommandHandler;
import io.synod.Consistency;
import io.synod.OrderedLog;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.support.Causes;

/**
 * Unwraps the commands of atomic appends for one subscription, and skips duplicates and commands that are out of order.
 * The reader queries the {@link TargetMachine} about each command until it finds a valid one. It needs no queries after
 * that: the appender numbers its commands consecutively, so the next valid command is the one with the next number.
 */
final class TargetReader implements CommandHandler
{
    private static final long TIMEOUT_SECONDS = 30;

    private final LongPredicate isValid;
    private final CommandHandler handler;
    private final Map<Integer, Long> received = new HashMap<>();
    private final UnsafeBuffer unwrapped = new Unwrapped();
    private long lastSequence;

    /** Marks a command as unwrapped, so that a second reader never unwraps it again, whatever it contains. */
    private static final class Unwrapped extends UnsafeBuffer
    {
    }

    TargetReader(final LongPredicate isValid, final CommandHandler handler)
    {
        this.isValid = isValid;
        this.handler = handler;
    }

    @Override
    public void onCommand(
        final long sequence, final long timeNs, final long sessionId, final DirectBuffer buffer, final int offset,
        final int length)
    {
        if (sequence <= lastSequence)
        {
            // The sequence went back, so this reader may have been reused for another subscription, as after a restore.
            // Forget the recorded numbers, which would make new commands look like duplicates.
            received.clear();
        }
        lastSequence = sequence;
        if (buffer instanceof Unwrapped || !Envelope.isEnvelope(buffer, offset, length))
        {
            handler.onCommand(sequence, timeNs, sessionId, buffer, offset, length);
            return;
        }
        final Batch delivery = Batch.readSingle(buffer, offset, length);
        if (delivery == null)
        {
            return;
        }
        final Long last = received.get(delivery.senderId());
        if (last == null ? isValid.test(sequence) : delivery.isNextAfter(last))
        {
            unwrapped.wrap(delivery.messages().get(0));
            handler.onCommand(sequence, timeNs, sessionId, unwrapped, 0, unwrapped.capacity());
            // Record the number only now: if the handler throws, the subscription delivers this envelope again.
            received.put(delivery.senderId(), delivery.firstNumber());
        }
        else if (last != null)
        {
            received.put(delivery.senderId(), delivery.advance(last));
        }
    }

    static boolean ask(final OrderedLog log, final long sequence)
    {
        final byte[] query = Envelope.begin(Envelope.IS_VALID).writeLong(sequence).toBytes();
        final String action = "cannot find out whether command " + sequence + " is a duplicate: ";
        try
        {
            return Envelope.resultOf(
                log.query(query, Consistency.atLeast(sequence)).get(TIMEOUT_SECONDS, TimeUnit.SECONDS)) != 0;
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
            throw new SynodException(Reason.INTERRUPTED, action + "interrupted", ex);
        }
        catch (final TimeoutException ex)
        {
            throw new SynodException(Reason.TIMED_OUT, action + "no member responds. Poll again", ex);
        }
        catch (final ExecutionException ex)
        {
            throw new SynodException(Causes.reasonOf(ex),
                action + ex.getCause().getMessage(), ex.getCause());
        }
    }
}
