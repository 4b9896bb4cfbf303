// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import java.util.Set;
import java.util.concurrent.CompletableFuture;

import io.etcd.jetcd.api.CompactionRequest;
import io.etcd.jetcd.api.CompactionResponse;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.DeleteRangeResponse;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.PutResponse;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.TxnResponse;
import io.grpc.stub.StreamObserver;

import io.synod.Consistency;
import io.synod.store.Op;
import io.synod.store.Read;
import io.synod.store.ReadResult;
import io.synod.store.Refusal;
import io.synod.store.Store;
import io.synod.store.StoreException;
import io.synod.store.Txn;
import io.synod.support.Causes;

/** etcd's KV service: ranges, puts, deletions, transactions and compaction. */
final class KvService extends KVGrpc.KVImplBase
{
    private final Store store;
    private final LongValues longValues;
    private final Access access;
    private final Headers headers;

    KvService(final Store store, final LongValues longValues, final Access access, final Headers headers)
    {
        this.access = access;
        this.longValues = longValues;
        this.store = store;
        this.headers = headers;
    }

    @Override
    public void range(final RangeRequest request, final StreamObserver<RangeResponse> observer)
    {
        Answers.send(observer, () ->
        {
            RequestRules.checkKey(request.getKey());
            return (request.getSerializable() ? access.nearestRights() : access.rights()).thenCompose(rights ->
            {
                rights.check(request);
                return range(request);
            });
        });
    }

    CompletableFuture<RangeResponse> range(final RangeRequest request)
    {
        final Consistency consistency = request.getSerializable() ? Consistency.LOCAL : Consistency.LINEARIZABLE;
        return store.read(Ranges.read(request), consistency).thenCompose(found ->
        {
            if (!found.hasMore() || !Ranges.isLimitedByStore(request))
            {
                return CompletableFuture.completedFuture(answer(request, found, found.count()));
            }
            return count(Ranges.count(request).atRevision(found.revision()), consistency)
                .thenApply(all -> answer(request, found, all.count()));
        });
    }

    private CompletableFuture<ReadResult> count(final Read all, final Consistency consistency)
    {
        // The count may go to a different member than the first read. If that other member lags, ask the leader.
        return store.read(all, consistency).exceptionallyCompose(ex ->
            EtcdError.refusalOf(ex) == Refusal.FUTURE_REVISION ? store.read(all, Consistency.LINEARIZABLE) :
                CompletableFuture.failedFuture(ex));
    }

    private RangeResponse answer(final RangeRequest request, final ReadResult found, final long count)
    {
        // Clients start watches right after the header's revision, so it must be the revision that was read.
        final long revision = request.getRevision() <= 0 ? found.revision() : headers.newest();
        return Ranges.answer(request, found.keys(), found.hasMore(), count).setHeader(headers.at(revision)).build();
    }

    @Override
    public void put(final PutRequest request, final StreamObserver<PutResponse> observer)
    {
        Answers.send(observer, () ->
        {
            RequestRules.check(request);
            return access.rights().thenCompose(rights ->
            {
                rights.check(request);
                return access.checkLeases(rights, Set.of(request.getLease()));
            }).thenCompose(checked -> longValues.allowFor(request))
                .thenCompose(done -> store.commit(Txn.of(OpTranslator.of(request))))
                .thenApply(result -> TxnAnswer.put(request, result.results().get(0))
                    .setHeader(headers.at(result.revision())).build());
        });
    }

    @Override
    public void deleteRange(final DeleteRangeRequest request, final StreamObserver<DeleteRangeResponse> observer)
    {
        Answers.send(observer, () ->
        {
            RequestRules.checkKey(request.getKey());
            return access.rights().thenCompose(rights ->
            {
                rights.check(request);
                return store.commit(Txn.of(OpTranslator.of(request)));
            }).thenApply(result -> TxnAnswer.delete(request, result.results().get(0))
                .setHeader(headers.at(result.revision())).build())
                .exceptionallyCompose(ex -> readDeleted(request, ex));
        });
    }

    /**
     * If the deletion succeeded, but the deleted entries were too large for the store's response, reads them at the
     * revision before the deletion.
     */
    private CompletableFuture<DeleteRangeResponse> readDeleted(final DeleteRangeRequest request, final Throwable ex)
    {
        if (!(Causes.unwrap(ex) instanceof StoreException refused) || refused.refusal() != Refusal.ANSWER_TOO_LONG)
        {
            return CompletableFuture.failedFuture(ex);
        }
        final long revision = refused.revision();
        return store.read(Op.list(Ranges.of(request.getKey(), request.getRangeEnd())).atRevision(revision - 1),
            Consistency.LINEARIZABLE).thenApply(old ->
            {
                final DeleteRangeResponse.Builder answer = DeleteRangeResponse.newBuilder()
                    .setHeader(headers.at(revision)).setDeleted(old.count());
                old.keys().forEach(key -> answer.addPrevKvs(Ranges.message(key)));
                return answer.build();
            });
    }

    @Override
    public void txn(final TxnRequest request, final StreamObserver<TxnResponse> observer)
    {
        Answers.send(observer, () ->
        {
            RequestRules.check(request);
            return access.rights().thenCompose(rights ->
            {
                rights.check(request);
                return access.checkLeases(rights, rights.isRoot ? Set.of() : Rights.leasesOf(request));
            }).thenCompose(checked -> commit(request));
        });
    }

    private CompletableFuture<TxnResponse> commit(final TxnRequest request)
    {
        return DeferredReads.areNeeded(request) ? commitThenRead(request) :
            longValues.allowFor(request).thenCompose(done -> store.commit(OpTranslator.of(request)))
                .thenApply(result -> TxnAnswer.of(request, result, headers.at(result.revision())))
                .exceptionallyCompose(ex -> EtcdError.refusalOf(ex) == Refusal.ANSWER_TOO_LONG &&
                    DeferredReads.areAll(request) ? commitThenRead(request) : CompletableFuture.failedFuture(ex));
    }

    private CompletableFuture<TxnResponse> commitThenRead(final TxnRequest request)
    {
        final TxnRequest first = DeferredReads.without(request);
        return longValues.allowFor(request).thenCompose(done -> store.commit(OpTranslator.of(first)))
            .thenCompose(result -> DeferredReads.add(request,
            TxnAnswer.of(first, result, headers.at(result.revision())), TxnAnswer.before(first, result), this::range));
    }

    @Override
    public void compact(final CompactionRequest request, final StreamObserver<CompactionResponse> observer)
    {
        Answers.send(observer, () -> access.requireAdmin().thenCompose(admin -> store.status()).thenCompose(status ->
        {
            // Reject a second compaction at the same revision, as etcd does. The store itself would accept it.
            final long oldest = status.oldestRevision();
            EtcdError.COMPACTED.throwIf(request.getRevision() <= oldest && oldest > 1);
            return store.compact(request.getRevision());
        }).thenApply(done -> CompactionResponse.newBuilder().setHeader(headers.now()).build()));
    }
}
