// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;

import io.synod.store.KeyRange;
import io.synod.store.StoreStatus;

/**
 * The watches of one gRPC stream. Requests are answered in order, as clients expect. If the client reads slowly,
 * watches pause and later resume where they stopped, so events do not accumulate here.
 */
final class WatchStream implements StreamObserver<WatchRequest>, AutoCloseable
{
    /** The watch id in responses that concern no particular watch. */
    private static final long NO_WATCH = -1;
    /** The protobuf field number of a request's watch id, which jetcd's generated messages lack. */
    private static final int WATCH_ID_FIELD = 7;
    /** How many bytes may be buffered for a slow client before watches pause. */
    private static final long MAX_UNSENT_BYTES = 4 << 20;

    final WatchService service;
    private final Access.Caller caller = Access.caller();
    private final WatchOrder.Connection connection = WatchOrder.connection();
    private final ServerCallStreamObserver<WatchResponse> observer;
    private final Map<Long, Watcher> watchers = new HashMap<>();
    /** Completes when the latest request has been handled. */
    private CompletableFuture<Void> last = CompletableFuture.completedFuture(null);
    /**
     * The newest query for the start revision of new watches. It is sent only when the previous query has completed;
     * until then, {@link #isQueryWaiting} is true.
     */
    private CompletableFuture<StoreStatus> revisionQuery = CompletableFuture.completedFuture(null);
    private volatile boolean isQueryWaiting;
    private long nextId;
    private long unsentBytes;
    /** Incremented when a watch is created, paused or resumed, which invalidates a pending progress notification. */
    private long invalidations;
    private boolean isEnded;

    WatchStream(final WatchService service, final ServerCallStreamObserver<WatchResponse> observer)
    {
        this.service = service;
        this.observer = observer;
        observer.setOnCancelHandler(this::end);
        // The close handler covers calls that the gateway has terminated (see WaitingCalls).
        observer.setOnCloseHandler(this::end);
        observer.setOnReadyHandler(this::onReady);
    }

    @Override
    public synchronized void onNext(final WatchRequest request)
    {
        if (request.hasCreateRequest())
        {
            queryRevision();
        }
        final CompletableFuture<StoreStatus> revision = revisionQuery;
        last = last.thenCompose(done -> handle(request, revision)).exceptionally(ex ->
        {
            fail(ex);
            return null;
        });
    }

    /**
     * Queries the store's current revision, after which a new watch starts. All watches that are requested during one
     * query share the next one. {@link WatchOrder} delays later writes until the result arrives, so a write waits for
     * at most two queries.
     */
    private void queryRevision()
    {
        if (!isQueryWaiting)
        {
            isQueryWaiting = true;
            revisionQuery = revisionQuery.exceptionally(ex -> null).thenCompose(before ->
            {
                isQueryWaiting = false;
                return service.leader.status();
            });
            connection.delayWritesUntil(revisionQuery);
        }
    }

    private CompletableFuture<Void> handle(final WatchRequest request, final CompletableFuture<StoreStatus> revision)
    {
        switch (request.getRequestUnionCase())
        {
            case CREATE_REQUEST ->
            {
                return revision.thenCombine(refusalOf(request.getCreateRequest()), (status, refusal) ->
                {
                    create(request.getCreateRequest(), status, refusal);
                    return null;
                });
            }
            case CANCEL_REQUEST -> cancel(request.getCancelRequest().getWatchId());
            case PROGRESS_REQUEST -> reportAll();
            default ->
            {
                // etcd ignores unknown requests too.
            }
        }
        return CompletableFuture.completedFuture(null);
    }

    /** Completes with null if the caller may watch the keys, otherwise with etcd's error text. */
    private CompletableFuture<String> refusalOf(final WatchCreateRequest request)
    {
        return service.access.rightsNearby(caller).thenAccept(
            rights -> rights.checkRead(keyOf(request), request.getRangeEnd())).handle((checked, ex) ->
            {
                if (ex == null)
                {
                    return null;
                }
                final Status status = Status.fromThrowable(EtcdError.of(ex));
                return "rpc error: code = " + CallCounts.nameOf(status.getCode()) + " desc = " +
                    status.getDescription();
            });
    }

    private static ByteString keyOf(final WatchCreateRequest request)
    {
        return request.getKey().isEmpty() ? Ranges.ZERO : request.getKey();
    }

    private synchronized void create(
        final WatchCreateRequest request, final StoreStatus status, final String notAllowed)
    {
        if (isEnded)
        {
            return;
        }
        final WatchResponse.Builder answer =
            WatchResponse.newBuilder().setHeader(service.headers.at(status.revision())).setCreated(true);
        final long wantedId = OpTranslator.unknownNumber(request, WATCH_ID_FIELD);
        final ByteString key = keyOf(request);
        final String refusal = notAllowed == null ? refusalOf(key, request, wantedId) : notAllowed;
        if (refusal != null)
        {
            send(answer.setWatchId(NO_WATCH).setCanceled(true).setCancelReason(refusal).build());
            return;
        }
        while (wantedId == 0 && watchers.containsKey(nextId))
        {
            nextId++;
        }
        final long id = wantedId == 0 ? nextId++ : wantedId;
        final KeyRange range = Ranges.of(key, request.getRangeEnd());
        final Watcher watcher = new Watcher(this, id, range, request,
            request.getStartRevision() <= 0 ? status.revision() + 1 : request.getStartRevision());
        watchers.put(id, watcher);
        invalidations++;
        // The confirmation must precede any event.
        send(answer.setWatchId(id).build());
        if (watcher.next() < status.oldestRevision())
        {
            // The store may still have some of these changes, but clients expect a compacted revision to fail.
            watcher.cancel(status.oldestRevision());
        }
        else
        {
            watcher.start();
        }
    }

    /** Returns etcd's error text for an invalid request, or null if it is valid. */
    private String refusalOf(final ByteString key, final WatchCreateRequest request, final long wantedId)
    {
        final ByteString end = request.getRangeEnd();
        if (!end.isEmpty() && !end.equals(Ranges.ZERO) && Ranges.ORDER.compare(key, end) >= 0)
        {
            return "mvcc: watcher range is empty";
        }
        return wantedId != 0 && watchers.containsKey(wantedId) ?
            "mvcc: duplicate watch ID provided on the WatchStream" : null;
    }

    private synchronized void cancel(final long id)
    {
        final Watcher watcher = watchers.remove(id);
        if (watcher != null)
        {
            watcher.close();
            send(WatchResponse.newBuilder().setHeader(service.headers.now()).setWatchId(id).setCanceled(true).build());
        }
    }

    /** Sends one progress notification for the whole stream, once all watches have reached the current revision. */
    private void reportAll()
    {
        service.leader.status().thenAccept(status ->
        {
            final long revision = status.revision();
            final List<CompletableFuture<?>> notifications = new ArrayList<>();
            final long before;
            synchronized (this)
            {
                before = invalidations;
                watchers.values().forEach(watcher -> notifications.add(watcher.sentThrough(revision)));
            }
            CompletableFuture.allOf(notifications.toArray(CompletableFuture[]::new))
                .thenRun(() -> reportAll(revision, before)).exceptionally(ex -> null);
        }).exceptionally(ex -> null);
    }

    private synchronized void reportAll(final long revision, final long before)
    {
        if (isEnded)
        {
            return;
        }
        if (invalidations == before)
        {
            send(WatchResponse.newBuilder().setHeader(service.headers.at(revision)).setWatchId(NO_WATCH).build());
        }
        else
        {
            reportAll();
        }
    }

    /** Sends progress notifications to the idle watches that requested them. */
    void reportIdle()
    {
        final List<Watcher> idle;
        synchronized (this)
        {
            idle = watchers.values().stream().filter(Watcher::startIdling).toList();
        }
        if (!idle.isEmpty())
        {
            service.leader.status().thenAccept(status -> idle.forEach(watcher ->
                watcher.sentThrough(status.revision()).thenRun(() -> report(watcher, status.revision()))
                    .exceptionally(ex -> null)))
                .exceptionally(ex -> null);
        }
    }

    private synchronized void report(final Watcher watcher, final long revision)
    {
        if (isOpen(watcher) && !watcher.isPaused() && watcher.next() <= revision + 1)
        {
            send(WatchResponse.newBuilder().setHeader(service.headers.at(revision)).setWatchId(watcher.id).build());
        }
    }

    synchronized int size()
    {
        return watchers.size();
    }

    boolean isOpen(final Watcher watcher)
    {
        return !isEnded && watchers.get(watcher.id) == watcher;
    }

    /** Invalidates any pending progress notification. */
    void onPause()
    {
        invalidations++;
    }

    /** Whether flow control allows a watch to send more events. */
    boolean canSendEvents()
    {
        if (observer.isReady())
        {
            unsentBytes = 0;
        }
        return unsentBytes < MAX_UNSENT_BYTES;
    }

    /** The caller must hold this stream's lock. */
    void send(final WatchResponse answer)
    {
        if (!isEnded)
        {
            unsentBytes += answer.getSerializedSize();
            observer.onNext(answer);
        }
    }

    private synchronized void onReady()
    {
        unsentBytes = 0;
        for (final Watcher watcher : watchers.values())
        {
            invalidations += watcher.isPaused() ? 1 : 0;
            watcher.resume();
        }
    }

    synchronized void remove(final Watcher watcher)
    {
        watchers.remove(watcher.id, watcher);
    }

    synchronized void fail(final Throwable why)
    {
        if (!isEnded)
        {
            end();
            observer.onError(EtcdError.of(why));
        }
    }

    private synchronized void end()
    {
        isEnded = true;
        watchers.values().forEach(Watcher::close);
        watchers.clear();
        service.onEnd(this);
    }

    @Override
    public void onError(final Throwable ex)
    {
        end();
    }

    @Override
    public void onCompleted()
    {
        // The client has sent its last request, but still receives events.
    }

    @Override
    public void close()
    {
        fail(EtcdError.STOPPED.exception());
    }
}
