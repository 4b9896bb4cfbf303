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

    /**
     * What the fetches of a gateway share.
     *
     * @param wake makes the fetch thread poll its waiting requests again.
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
    private int bytes;

    Fetch(final Request<FetchRequestData> request, final List<PartitionFetch> parts)
    {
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
        parts.forEach(part -> part.begin(context));
    }

    /** Reads what has arrived, and responds if that is enough. Returns whether the request has ended. */
    boolean poll(final Context context, final long nowNs)
    {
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
            .partitions().add(part.finish(context, request.data().isolationLevel() != 0, nowNs)));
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
            cannotGrow |= part.hasFailed() || part.isFull();
        }
        return cannotGrow || ((elapsedNs >= waitNs || bytes >= request.data().minBytes()) &&
            (bytes > 0 || parts.stream().noneMatch(part -> part.isBehind(context))));
    }

    /** Adds the subscriptions that this request waits for to the list, and returns how long it can wait for them. */
    long await(final List<Subscription> subscriptions, final long nowNs)
    {
        for (final PartitionFetch part : parts)
        {
            final Subscription awaited = part.awaited();
            if (awaited != null)
            {
                subscriptions.add(awaited);
            }
        }
        final long elapsedNs = nowNs - startNs;
        return (elapsedNs < waitNs ? waitNs : GRACE_NS) - elapsedNs;
    }

    void abort(final Context context, final Throwable cause)
    {
        response.completeExceptionally(cause);
        release(context);
        parts.forEach(part -> part.discard(context));
    }

    private void release(final Context context)
    {
        context.memory.release(bytes);
        bytes = 0;
    }
}
