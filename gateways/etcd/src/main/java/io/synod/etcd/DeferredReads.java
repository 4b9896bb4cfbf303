// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;

import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.ResponseHeader;
import io.etcd.jetcd.api.ResponseOp;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.TxnResponse;

/**
 * Runs a transaction's reads after it commits, if the transaction would exceed the store's limit on ranges or on the
 * response size. A read that precedes all of the transaction's writes uses the revision before the commit. A read that
 * follows them all uses the revision of the commit. Both revisions stay readable, so the client sees no difference.
 */
final class DeferredReads
{
    /** The store's limit on range operations and range conditions in one transaction. */
    private static final int MAX_RANGES = 128;

    private DeferredReads()
    {
    }

    /** Whether a transaction has more ranges than the store allows. */
    static boolean areNeeded(final TxnRequest request)
    {
        return rangesIn(request) > MAX_RANGES;
    }

    private static long rangesIn(final TxnRequest request)
    {
        return request.getCompareList().stream().filter(compare -> !compare.getRangeEnd().isEmpty()).count() +
            request.getSuccessList().stream().mapToLong(DeferredReads::rangesIn).sum() +
            request.getFailureList().stream().mapToLong(DeferredReads::rangesIn).sum();
    }

    private static long rangesIn(final RequestOp op)
    {
        return switch (op.getRequestCase())
        {
            case REQUEST_RANGE -> op.getRequestRange().getRangeEnd().isEmpty() ? 0 :
                Ranges.isLimitedByStore(op.getRequestRange()) ? 2 : 1;
            case REQUEST_DELETE_RANGE -> op.getRequestDeleteRange().getRangeEnd().isEmpty() ? 0 : 1;
            case REQUEST_TXN -> rangesIn(op.getRequestTxn());
            default -> 0;
        };
    }

    /** Whether a transaction consists only of reads that can be deferred. */
    static boolean areAll(final TxnRequest request)
    {
        final TxnRequest rest = without(request);
        return rest.getSuccessCount() == 0 && rest.getFailureCount() == 0;
    }

    /** Returns the transaction without its deferred reads. */
    static TxnRequest without(final TxnRequest request)
    {
        return request.toBuilder().clearSuccess().addAllSuccess(without(request.getSuccessList()))
            .clearFailure().addAllFailure(without(request.getFailureList())).build();
    }

    private static List<RequestOp> without(final List<RequestOp> ops)
    {
        return IntStream.range(0, ops.size()).filter(index -> !isDeferred(ops, index)).mapToObj(ops::get).toList();
    }

    private static boolean isDeferred(final List<RequestOp> ops, final int at)
    {
        // A read at an explicit revision is not deferred: if it fails, the transaction must change nothing.
        return ops.get(at).hasRequestRange() && ops.get(at).getRequestRange().getRevision() <= 0 &&
            (isReadOnly(ops.subList(0, at)) || isReadOnly(ops.subList(at, ops.size())));
    }

    private static boolean isReadOnly(final List<RequestOp> ops)
    {
        return ops.stream().allMatch(RequestOp::hasRequestRange);
    }

    /**
     * Runs the deferred reads with {@code read}, and inserts their results into the response.
     *
     * @param answer the response to the committed transaction, from which {@link #without} removed the reads.
     * @param before the store's revision before the transaction.
     */
    static CompletableFuture<TxnResponse> add(
        final TxnRequest request,
        final TxnResponse answer,
        final long before,
        final Function<RangeRequest, CompletableFuture<RangeResponse>> read)
    {
        final List<RequestOp> ops = TxnAnswer.branch(request, answer.getSucceeded());
        final Iterator<ResponseOp> done = answer.getResponsesList().iterator();
        CompletableFuture<TxnResponse.Builder> all =
            CompletableFuture.completedFuture(answer.toBuilder().clearResponses());
        for (int i = 0; i < ops.size(); i++)
        {
            final CompletableFuture<ResponseOp> next = isDeferred(ops, i) ? read(ops.get(i).getRequestRange(),
                isReadOnly(ops.subList(0, i)) ? before : answer.getHeader().getRevision(), read) :
                CompletableFuture.completedFuture(done.next());
            all = all.thenCombine(next, TxnResponse.Builder::addResponses);
        }
        return all.handle((whole, ex) ->
        {
            if (ex != null)
            {
                // The writes have committed. Report an unknown outcome, so that the client checks before it retries.
                throw EtcdError.TIMEOUT.exception();
            }
            return whole.build();
        });
    }

    private static CompletableFuture<ResponseOp> read(
        final RangeRequest request,
        final long revision,
        final Function<RangeRequest, CompletableFuture<RangeResponse>> read)
    {
        return read.apply(request.toBuilder().setRevision(revision).setSerializable(false).build())
            .thenApply(found -> ResponseOp.newBuilder().setResponseRange(found.toBuilder()
                .setHeader(ResponseHeader.newBuilder().setRevision(revision))).build());
    }
}
