// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.synod;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;

import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;

import io.synod.bench.system.Client;
import io.synod.node.SynodClient;
import io.synod.store.Store;

/**
 * A benchmark client that cycles through the keys of a store, and either puts or gets them. Like an application, it
 * waits for the oldest future when it has nothing else to do.
 */
final class StoreLoadClient implements Client
{
    private static final int LIMIT = 1 << 14;
    private static final byte[] FIRST_VALUE = "bench".getBytes(StandardCharsets.US_ASCII);
    /** The number of keys, which are used in turn. */
    static final int KEYS = 10_000;

    private final Queue<Call> calls = new ArrayDeque<>(LIMIT);
    private final SynodClient log;
    private final Store store;
    private final boolean isReading;

    private record Call(long number, CompletableFuture<?> answer)
    {
    }

    StoreLoadClient(final SynodClient log, final boolean isReading)
    {
        this.log = log;
        this.isReading = isReading;
        store = Store.on(log);
        CompletableFuture.allOf(IntStream.range(0, KEYS).mapToObj(i -> store.put(StoreContender.key(i), FIRST_VALUE))
            .toArray(CompletableFuture[]::new)).join();
    }

    @Override
    public boolean offer(final long number, final DirectBuffer command, final int length)
    {
        if (calls.size() == LIMIT)
        {
            return false;
        }
        final String key = StoreContender.key(number);
        calls.add(new Call(number, isReading ? store.get(key) : store.put(key, Client.copyOf(command, length))));
        return true;
    }

    @Override
    public int poll(final Acks acks)
    {
        int count = 0;
        for (Call call = calls.peek(); call != null && call.answer().isDone(); call = calls.peek())
        {
            calls.remove();
            count++;
            if (!call.answer().isCompletedExceptionally())
            {
                acks.onAck(call.number());
            }
        }
        return count;
    }

    @Override
    public boolean awaitAck(final long atMostNs)
    {
        final Call oldest = calls.peek();
        if (oldest == null)
        {
            return false;
        }
        try
        {
            oldest.answer().get(atMostNs, TimeUnit.NANOSECONDS);
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
        }
        catch (final ExecutionException | TimeoutException ex)
        {
            // The next poll reports the outcome.
            return oldest.answer().isDone();
        }
        return true;
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(store, log);
    }
}
