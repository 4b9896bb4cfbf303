// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import java.util.List;
import java.util.concurrent.CompletableFuture;

import com.google.protobuf.UnknownFieldSet;
import io.etcd.jetcd.api.Event;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchCreateRequest.FilterType;
import io.etcd.jetcd.api.WatchResponse;

import io.synod.store.Change;
import io.synod.store.KeyRange;
import io.synod.store.Refusal;
import io.synod.store.StoreException;
import io.synod.store.Watch;
import io.synod.store.WatchListener;

/** One watch of a {@link WatchStream}. Guarded by the stream's lock. */
final class Watcher implements WatchListener
{
    /** The protobuf field numbers of {@code fragment} in requests and responses. jetcd's classes lack them. */
    private static final int FRAGMENT_REQUEST_FIELD = 8;
    private static final int FRAGMENT_FIELD = 7;
    /** The size at which a response is split. A revision's events stay together unless the client takes fragments. */
    private static final int MAX_BYTES = 2 << 20;
    private static final UnknownFieldSet IS_FRAGMENT = UnknownFieldSet.newBuilder()
        .addField(FRAGMENT_FIELD, UnknownFieldSet.Field.newBuilder().addVarint(1).build()).build();

    private final WatchStream stream;
    final long id;
    private final KeyRange range;
    private final WatchCreateRequest request;
    private final boolean takesFragments;
    /** The next revision to send. */
    private long next;
    private boolean isIdle = true;
    private Watch watch;
    /** Non-null while this watch is paused for a slow client. */
    private CompletableFuture<Void> resumed;

    Watcher(
        final WatchStream stream,
        final long id,
        final KeyRange range,
        final WatchCreateRequest request,
        final long next)
    {
        this.stream = stream;
        this.id = id;
        this.range = range;
        this.request = request;
        this.next = next;
        takesFragments = OpTranslator.unknownNumber(request, FRAGMENT_REQUEST_FIELD) != 0;
    }

    long next()
    {
        return next;
    }

    void start()
    {
        watch = request.getPrevKv() ? stream.service.store.watchWithOld(range, next, this) :
            stream.service.store.watch(range, next, this);
    }

    boolean isPaused()
    {
        return resumed != null;
    }

    void resume()
    {
        if (resumed != null)
        {
            final CompletableFuture<Void> waiting = resumed;
            resumed = null;
            start();
            waiting.complete(null);
        }
    }

    void close()
    {
        watch.close();
    }

    /** Completes when all changes through a revision have been sent, or the watch ends, or it resumes from a pause. */
    CompletableFuture<?> sentThrough(final long revision)
    {
        return resumed != null ? resumed : CompletableFuture.anyOf(watch.toldThrough(revision),
            watch.end().exceptionally(ex -> null));
    }

    /** Starts a new progress interval. Returns whether the last one had no events and needs a notification. */
    boolean startIdling()
    {
        final boolean wasIdle = isIdle;
        isIdle = true;
        return wasIdle && request.getProgressNotify() && !isPaused();
    }

    /** Returns true, because batching revisions lets a watch that starts in the past catch up in few messages. */
    @Override
    public boolean takesManyRevisions()
    {
        return true;
    }

    @Override
    public void onChanges(final List<Change> changes)
    {
        synchronized (stream)
        {
            if (!stream.isOpen(this) || isPaused())
            {
                return;
            }
            if (!stream.canSendEvents())
            {
                resumed = new CompletableFuture<>();
                next = changes.get(0).revision();
                stream.onPause();
                watch.close();
                return;
            }
            next = changes.get(changes.size() - 1).revision() + 1;
            final List<Event> events = changes.stream().filter(this::isWanted).map(this::event).toList();
            if (!events.isEmpty())
            {
                isIdle = false;
                send(events);
            }
        }
    }

    private boolean isWanted(final Change change)
    {
        return !request.getFiltersList().contains(change.isDeleted() ? FilterType.NODELETE : FilterType.NOPUT);
    }

    private Event event(final Change change)
    {
        final Event.Builder event = Ranges.event(change);
        // Omit a previous value that was written in the same transaction, because it was never visible.
        change.before().filter(before -> before.revision() < change.revision())
            .ifPresent(before -> event.setPrevKv(Ranges.message(before)));
        return event.build();
    }

    private void send(final List<Event> events)
    {
        final WatchResponse.Builder answer = WatchResponse.newBuilder().setWatchId(id);
        int bytes = 0;
        long revision = 0;
        for (final Event event : events)
        {
            final boolean isNewRevision = event.getKv().getModRevision() != revision;
            bytes += event.getSerializedSize();
            if (bytes >= MAX_BYTES && answer.getEventsCount() > 0 && (isNewRevision || takesFragments))
            {
                answer.setHeader(stream.service.headers.at(revision));
                stream.send((isNewRevision ? answer : answer.clone().setUnknownFields(IS_FRAGMENT)).build());
                answer.clearEvents();
                bytes = event.getSerializedSize();
            }
            revision = event.getKv().getModRevision();
            answer.addEvents(event);
        }
        stream.send(answer.setHeader(stream.service.headers.at(revision)).build());
    }

    /** Cancels the watch because its next revision has been compacted. {@code oldest} is the oldest that remains. */
    void cancel(final long oldest)
    {
        stream.send(WatchResponse.newBuilder().setHeader(stream.service.headers.at(0)).setWatchId(id)
            .setCanceled(true).setCompactRevision(oldest).build());
        stream.remove(this);
    }

    @Override
    public void onEnd(final Throwable why)
    {
        synchronized (stream)
        {
            if (!stream.isOpen(this))
            {
                return;
            }
            if (why instanceof StoreException refused && refused.refusal() == Refusal.COMPACTED)
            {
                cancel(refused.revision());
            }
            else
            {
                stream.fail(why);
            }
        }
    }
}
