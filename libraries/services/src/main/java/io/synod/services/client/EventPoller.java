// SPDX-License-Identifier: Apache-2.0
package io.synod.services.client;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

import io.synod.Consistency;
import io.synod.OrderedLog;
import io.synod.ReplicatedStateMachine;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.services.contract.EncodedCall;
import io.synod.services.events.EventPage;
import io.synod.services.events.EventQuery;
import io.synod.support.Causes;

/**
 * Long-polls the events of all streams of one client. Streams share a query as long as their keys fit into it, so many
 * listeners cost the members little more than one. The queries are linearizable, so that a member that is cut off
 * cannot leave a listener waiting. All state belongs to the poller's thread, which also runs the handlers.
 */
public final class EventPoller
{
    /** Leaves space for the header, and for the name of a state machine. */
    private static final int MAX_KEY_BYTES = ReplicatedStateMachine.Query.MAX_LENGTH - 64;
    private static final long RETRY_MS = 100;

    private final ScheduledExecutorService thread = Waits.newExecutor("synod-events");
    private final List<Group> groups = new ArrayList<>();

    /** Groups of one stream that has caught up. They keep polling until a shared group takes them. */
    private final Set<Group> joiners = new LinkedHashSet<>();
    private final OrderedLog log;
    private final ResponseDecoder responses;

    public EventPoller(final OrderedLog log, final ResponseDecoder responses)
    {
        this.log = log;
        this.responses = responses;
    }

    /**
     * Returns the position of the newest event. It waits for the service's activation, because the position is {@link
     * EventQuery#OLDEST} until then, and a stream at that position cannot notice that it has missed events.
     */
    public long awaitHead(final Duration timeout)
    {
        final long startNs = System.nanoTime();
        try
        {
            while (true)
            {
                final Duration left = timeout.minusNanos(System.nanoTime() - startNs);
                if (left.isNegative())
                {
                    throw new SynodException(Reason.TIMED_OUT, "cannot listen, because no version of the service is " +
                        "active yet: see 'synod status'");
                }
                final long head = Waits.unchecked(log.query(EventQuery.encode(EventQuery.NONE, List.of()),
                    Consistency.LINEARIZABLE).thenApply(response -> decode(response).head()), left, "listen", false);
                if (head != EventQuery.OLDEST)
                {
                    return head;
                }
                Thread.sleep(RETRY_MS);
            }
        }
        catch (final InterruptedException ex)
        {
            throw EncodedCall.notSent(ex);
        }
    }

    private EventPage decode(final byte[] response)
    {
        if (!EventPage.isOne(response))
        {
            throw responses.failureOf(response);
        }
        return EventPage.decode(response);
    }

    public void add(final KeyedStream stream)
    {
        thread.execute(() -> new Group(stream).poll());
    }

    /**
     * Streams that share a query. Each stream starts in its own group, so that its errors and its backlog affect no
     * other. Once it has caught up, it joins another group.
     */
    private final class Group
    {
        private final Map<String, List<KeyedStream>> byKey = new HashMap<>();
        private final List<KeyedStream> streams = new ArrayList<>();
        private final MemberSearch search = new MemberSearch();

        /** The query for the current keys; null if they have changed. */
        private byte[] query;
        private int keyBytes;

        /** Counts the queries. Only the response to the latest one is used. */
        private long polls;
        private boolean isShared;

        Group(final KeyedStream first)
        {
            add(first);
        }

        private void add(final KeyedStream stream)
        {
            keyBytes += byKey.containsKey(stream.key) ? 0 : sizeOf(stream.key);
            byKey.computeIfAbsent(stream.key, key -> new ArrayList<>()).add(stream);
            streams.add(stream);
            query = null;
        }

        void poll()
        {
            long after = Long.MAX_VALUE;
            boolean hasStopped = false;
            for (final KeyedStream stream : streams)
            {
                after = Math.min(after, stream.position());
                hasStopped |= stream.isStopped();
            }
            final long number = ++polls;
            if (hasStopped)
            {
                removeStopped();
            }
            if (streams.isEmpty())
            {
                leave();
                return;
            }
            if (query == null)
            {
                query = EventQuery.encode(0,
                    byKey.keySet().stream().filter(key -> !key.isEmpty()).map(EventQuery::keyBytes).toList());
            }
            try
            {
                final CompletableFuture<?> unused =
                    log.query(EventQuery.withPosition(query, after), search.consistency(), (response, failure) ->
                    {
                        thread.execute(() -> onResponse(number, response, failure));
                        return CompletableFuture.completedFuture(null);
                    });
            }
            catch (final InterruptedException | RuntimeException ex)
            {
                onFailure(ex);
            }
        }

        private void removeStopped()
        {
            final List<KeyedStream> running = streams.stream().filter(stream -> !stream.isStopped()).toList();
            streams.clear();
            byKey.clear();
            keyBytes = 0;
            running.forEach(this::add);
        }

        private void onResponse(final long number, final byte[] response, final Throwable failure)
        {
            try
            {
                if (number == polls && failure == null)
                {
                    onPage(decode(response));
                }
                else if (number == polls)
                {
                    onFailure(Causes.unwrapAll(failure));
                }
            }
            catch (final RuntimeException | Error ex)
            {
                onFailure(ex);
            }
        }

        private void onPage(final EventPage page)
        {
            final boolean isTruncated = page.through() < page.floor();
            if (search.isActive())
            {
                onSearched(page);
            }
            else if (isTruncated && isShared)
            {
                split();
            }
            else if (isTruncated && search.start())
            {
                leave();
                poll();
            }
            else
            {
                streams.forEach(stream -> stream.check(page));
                deliver(page);
                share(page);
                poll();
            }
        }

        /** A group that searches has one stream. Only the leader's word ends it, since other members may lag. */
        private void onSearched(final EventPage page)
        {
            final long position = streams.get(0).position();
            if (page.floor() <= position && position < page.through())
            {
                deliver(page);
                poll();
            }
            else
            {
                search.onMiss();
                pollLater();
            }
        }

        private void deliver(final EventPage page)
        {
            search.onProgress(page);
            for (final EventPage.Item item : page.items())
            {
                (item.key().isEmpty() ? streams : byKey.getOrDefault(item.key(), List.of()))
                    .forEach(stream -> stream.deliver(item));
            }
            streams.forEach(stream -> stream.advance(page.through()));
        }

        private void share(final EventPage page)
        {
            if (isShared)
            {
                absorbJoiners();
            }
            else if (page.through() == page.head() && !joiners.contains(this))
            {
                isShared = groups.stream().noneMatch(group -> group.hasSpaceFor(this));
                (isShared ? groups : joiners).add(this);
            }
        }

        /** Some key has lost events, and the page does not tell which. So each stream asks for itself. */
        private void split()
        {
            leave();
            streams.forEach(stream -> new Group(stream).poll());
        }

        private boolean hasSpaceFor(final Group other)
        {
            return keyBytes + other.keyBytes <= MAX_KEY_BYTES;
        }

        /** Called between two queries, so that no response of this group is wasted. */
        private void absorbJoiners()
        {
            for (final Group joiner : List.copyOf(joiners))
            {
                if (hasSpaceFor(joiner))
                {
                    joiner.streams.forEach(this::add);
                    joiner.polls++;
                }
                // If it does not fit, its next response makes it look for another group.
                joiners.remove(joiner);
            }
        }

        private void onFailure(final Throwable failure)
        {
            final Reason reason = Causes.reasonOf(failure);
            if (reason.isTransient())
            {
                pollLater();
            }
            else
            {
                streams.forEach(stream -> stream.stop(reason == Reason.CLOSED ? null : failure));
                leave();
            }
        }

        private void pollLater()
        {
            final long number = polls;
            final Future<?> unused = thread.schedule(() ->
            {
                if (number == polls)
                {
                    poll();
                }
            }, RETRY_MS, TimeUnit.MILLISECONDS);
        }

        private void leave()
        {
            groups.remove(this);
            joiners.remove(this);
            if (groups.isEmpty())
            {
                joiners.clear();
            }
        }
    }

    private static int sizeOf(final String key)
    {
        return Short.BYTES + key.getBytes(StandardCharsets.UTF_8).length;
    }
}
