// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.records;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.FetchableTopicResponse;

import io.synod.Subscription;
import io.synod.kafka.cluster.Leaders;
import io.synod.kafka.cluster.TopicCache;
import io.synod.kafka.protocol.MemoryBudget;
import io.synod.kafka.protocol.Request;

/** A Fetch request that waits for records. Only the fetch thread calls its methods. */
final class Fetch
{
    /** The maximum size of a response. Only a response's first record may exceed it. */
    private static final int MAX_BYTES = 4 << 20;
    /** The maximum response size while the memory budget is used up, so that slow consumers do not block others. */
    private static final int SCARCE_BYTES = 16 << 10;
    private static final int MAX_WAIT_MS = 30_000;
    /**
     * How long a request may wait for a partition's end offset, or for records that are known to exist. This applies
     * even if the client's maximum wait is shorter.
     */
    private static final long GRACE_NS = TimeUnit.SECONDS.toNanos(1);
    /** How often a request is polled while a partition has no subscription to wait for, as when memory is lacking. */
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(20);

    /**
     * What the fetches of a gateway share.
     *
     * @param wake makes the fetch thread look at its waiting requests again.
     * @param onCorrupt receives the description of a command that is not a record.
     */
    record Context(
        Leaders leaders, TopicCache topics, Cursors cursors, MemoryBudget memory, Runnable wake,
        Consumer<String> onCorrupt)
    {
    }

    private final Request<FetchRequestData> request;
    private final List<PartitionFetch> parts;
    private final CompletableFuture<FetchResponseData> response = new CompletableFuture<>();
    private final long startNs = System.nanoTime();
    private final long waitNs;
    private final Signal signal;
    private int bytes;
    /** Whether all partitions signal their records, so that no poll is needed before a signal or {@link #dueNs}. */
    private boolean isWatched;
    private long dueNs;

    /** {@code wake} wakes the fetch thread. */
    Fetch(final Request<FetchRequestData> request, final List<PartitionFetch> parts, final Runnable wake)
    {
        signal = new Signal(wake);
        this.request = request;
        this.parts = parts;
        waitNs = TimeUnit.MILLISECONDS.toNanos(Math.min(MAX_WAIT_MS, request.data().maxWaitMs()));
    }

    CompletableFuture<FetchResponseData> response()
    {
        return response;
    }

    void begin(final Context context)
    {
        final Context own =
            new Context(context.leaders, context.topics, context.cursors, context.memory, signal, context.onCorrupt);
        parts.forEach(part -> part.begin(own));
    }

    /** Reads what has arrived, and responds if that is enough. Returns whether the request has ended. */
    boolean poll(final Context context, final long nowNs)
    {
        if (isWatched && !signal.isSet() && nowNs - dueNs < 0)
        {
            return false;
        }
        isWatched = false;
        signal.clear();
        final double load = context.memory.load();
        if (load < 2)
        {
            final int limit = Math.min(request.data().maxBytes(), load < 1 ? MAX_BYTES : SCARCE_BYTES);
            for (final PartitionFetch part : parts)
            {
                final int added = part.read(context, Math.max(0, limit - bytes), bytes == 0);
                bytes += added;
                context.memory.take(added);
            }
        }
        if (!isDue(context, nowNs - startNs) && !request.session().closed().isDone())
        {
            return false;
        }
        final Map<String, FetchableTopicResponse> byTopic = new LinkedHashMap<>();
        parts.forEach(part -> byTopic.computeIfAbsent(part.topic(), name -> new FetchableTopicResponse().setTopic(name))
            .partitions().add(part.finish(context, nowNs)));
        release(context);
        response.complete(new FetchResponseData().setResponses(List.copyOf(byTopic.values())));
        return true;
    }

    private boolean isDue(final Context context, final long elapsedNs)
    {
        if (elapsedNs >= Math.max(waitNs, GRACE_NS))
        {
            return true;
        }
        boolean cannotGrow = parts.isEmpty();
        for (final PartitionFetch part : parts)
        {
            if (!part.knowsEnd())
            {
                return false;
            }
            cannotGrow |= part.hasFailed() || part.isFull(context);
        }
        return cannotGrow || ((elapsedNs >= waitNs || bytes >= request.data().minBytes()) &&
            (bytes > 0 || parts.stream().noneMatch(part -> part.isBehind(context))));
    }

    /** Adds the subscriptions that cannot signal this request to the list, and returns how long it can wait. */
    long await(final List<Subscription> subscriptions, final long nowNs)
    {
        if (!isWatched)
        {
            final long elapsedNs = nowNs - startNs;
            long leftNs = (elapsedNs < waitNs ? waitNs : GRACE_NS) - elapsedNs;
            isWatched = true;
            for (final PartitionFetch part : parts)
            {
                leftNs = Math.min(leftNs, await(part.awaited(), subscriptions));
            }
            dueNs = nowNs + leftNs;
        }
        return signal.isSet() ? 0 : dueNs - nowNs;
    }

    private long await(final Subscription awaited, final List<Subscription> subscriptions)
    {
        if (awaited instanceof PartitionSubscription partition && partition.isLocal())
        {
            return partition.watch(signal);
        }
        if (awaited == null)
        {
            return RETRY_NS;
        }
        isWatched = false;
        subscriptions.add(awaited);
        return Long.MAX_VALUE;
    }

    void abort(final Context context, final Throwable cause)
    {
        // The records of a request that has its response belong to the connection.
        if (response.completeExceptionally(cause))
        {
            release(context);
            parts.forEach(part -> part.discard(context));
        }
    }

    private void release(final Context context)
    {
        signal.mute();
        context.memory.release(bytes);
        bytes = 0;
    }
}
