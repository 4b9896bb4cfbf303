// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeoutException;
import java.util.zip.CRC32C;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.ReplicatedStateMachine;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.failure.SynodFailure;
import io.synod.support.Causes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * What an application has passed to its calls, and what came of it. Bytes are compared by their <i>fingerprint</i>:
 * their length and checksum. Any thread may record; one thread checks.
 */
final class CallLedger
{
    /** Responds with the sequence and the fingerprint of a request, and now and then with some padding. */
    static final class Machine implements ReplicatedStateMachine
    {
        private final UnsafeBuffer response = new UnsafeBuffer(new byte[40_000]);

        @Override
        public void onCommand(final Command command, final Reply reply)
        {
            respond(command.sequence(), fingerprint(command.buffer(), command.offset(), command.length()), reply);
        }

        @Override
        public void onQuery(final Query query, final Reply reply)
        {
            respond(0, fingerprint(query.buffer(), query.offset(), query.length()), reply);
        }

        private void respond(final long sequence, final long fingerprint, final Reply reply)
        {
            response.putLong(0, sequence);
            response.putLong(Long.BYTES, fingerprint);
            reply.reply(response, 0, fingerprint % 50 == 1 ? response.capacity() : 2 * Long.BYTES);
        }
    }

    /**
     * A call with its future, whose result is a sequence, a response or null.
     *
     * @param series    the calls of one series must enter the log in their order.
     * @param isTooLong whether the call must fail.
     */
    record Call(String series, List<Long> fingerprints, boolean isQuery, boolean isTooLong, CompletableFuture<?> future)
    {
    }

    /** How often a command must be in the log, and how often it may be. */
    private static final class Count
    {
        private int least;
        private int most;
        private int found;
    }

    private final Queue<Call> calls = new ConcurrentLinkedQueue<>();
    private final Map<Long, Long> bySequence = new ConcurrentHashMap<>();
    private final Map<Long, Count> counts = new HashMap<>();
    private final Map<String, Long> lastOfSeries = new HashMap<>();
    private final Map<Object, Integer> outcomes = new HashMap<>();
    private int succeeded;

    static long fingerprint(final byte[] bytes)
    {
        final CRC32C crc = new CRC32C();
        crc.update(bytes);
        return (long)bytes.length << 32 | crc.getValue();
    }

    static long fingerprint(final DirectBuffer buffer, final int offset, final int length)
    {
        final byte[] bytes = new byte[length];
        buffer.getBytes(offset, bytes);
        return fingerprint(bytes);
    }

    void add(final Call call)
    {
        calls.add(call);
    }

    /** The call that has returned a sequence and all readers of it must see the same bytes, whoever is first. */
    void agree(final long sequence, final long fingerprint)
    {
        assertEquals(bySequence.computeIfAbsent(sequence, key -> fingerprint), fingerprint, "command " + sequence);
    }

    int succeeded()
    {
        return succeeded;
    }

    /** Checks the oldest calls, as far as they are complete. Returns whether no call is left. */
    boolean checkCompleted()
    {
        while (!calls.isEmpty() && calls.peek().future.isDone())
        {
            final Call call = calls.remove();
            try
            {
                onResult(call, call.future.join());
            }
            catch (final CancellationException | CompletionException ex)
            {
                onFailure(call, Causes.unwrapAll(ex));
            }
        }
        return calls.isEmpty();
    }

    private void onResult(final Call call, final Object result)
    {
        assertTrue(!call.isTooLong, () -> call + " is too long");
        succeeded++;
        long sequence = result instanceof Long number ? number : 0;
        if (result instanceof byte[] bytes)
        {
            final UnsafeBuffer response = new UnsafeBuffer(bytes);
            sequence = response.getLong(0);
            assertEquals(call.fingerprints.get(0), response.getLong(Long.BYTES), () -> "the response to " + call);
            Arrays.fill(bytes, (byte)-1);
        }
        if (sequence > 0)
        {
            assertTrue(lastOfSeries.getOrDefault(call.series, 0L) < sequence, () -> call + " is out of order");
            lastOfSeries.put(call.series, sequence);
            for (final long fingerprint : call.fingerprints)
            {
                agree(sequence++, fingerprint);
            }
        }
        count(call, 1, 1);
    }

    private void onFailure(final Call call, final Throwable cause)
    {
        if (cause instanceof CancellationException || cause instanceof TimeoutException)
        {
            outcomes.merge("abandoned", 1, Integer::sum);
            count(call, 0, 1);
            return;
        }
        final SynodFailure failure = SynodException.failureOf(cause).orElseThrow(() ->
            new AssertionError(call.toString(), cause));
        final boolean isExpected = switch (failure.reason())
        {
            case CLOSED, BACK_PRESSURED, UNKNOWN_OUTCOME, RESULT_LOST, AFTER_GAP -> true;
            default -> call.isTooLong && failure.reason() == Reason.TOO_LONG;
        };
        if (!isExpected)
        {
            throw new AssertionError(call.toString(), cause);
        }
        outcomes.merge(failure.reason(), 1, Integer::sum);
        count(call, failure.reason() == Reason.RESULT_LOST ? 1 : 0, failure.isRetrySafe() ? 0 : 1);
    }

    private void count(final Call call, final int least, final int most)
    {
        for (final long fingerprint : call.isQuery ? List.<Long>of() : call.fingerprints)
        {
            final Count count = counts.computeIfAbsent(fingerprint, key -> new Count());
            count.least += least;
            count.most += most;
        }
    }

    /** Checks that the log has each successful command once, and none that was not passed or not sent. */
    void checkLog()
    {
        bySequence.values().forEach(fingerprint -> counts.computeIfAbsent(fingerprint, key -> new Count()).found++);
        counts.forEach((fingerprint, count) -> assertTrue(count.least <= count.found && count.found <= count.most,
            () -> "a command of " + (fingerprint >>> 32) + " bytes is in the log " + count.found + " times, and not " +
            count.least + " to " + count.most + " times"));
    }

    @Override
    public String toString()
    {
        return succeeded + " calls succeeded, others " + outcomes + "; the log has " + bySequence.size() +
            " commands of " + (bySequence.values().stream().mapToLong(each -> each >>> 32).sum() >> 20) + " MiB" +
            (calls.isEmpty() ? "" : "; the oldest open call is " + calls.peek());
    }
}
