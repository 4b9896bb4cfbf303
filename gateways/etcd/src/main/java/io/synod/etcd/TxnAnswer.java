// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import java.util.Iterator;
import java.util.List;

import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.DeleteRangeResponse;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.PutResponse;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.ResponseHeader;
import io.etcd.jetcd.api.ResponseOp;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.TxnResponse;

import io.synod.store.OpResult;
import io.synod.store.TxnResult;

/**
 * Builds the response to a transaction. The header of each operation's response carries only a revision. Before the
 * first write, that is the store's revision before the transaction. From the first write on, it is the transaction's
 * revision.
 */
final class TxnAnswer
{
    private final long after;
    private long revision;

    private TxnAnswer(final long before, final long after)
    {
        revision = before;
        this.after = after;
    }

    static TxnResponse of(final TxnRequest request, final TxnResult result, final ResponseHeader header)
    {
        return new TxnAnswer(before(request, result), result.revision())
            .answer(request, result.succeeded(), result.results()).setHeader(header).build();
    }

    static List<RequestOp> branch(final TxnRequest request, final boolean succeeded)
    {
        return succeeded ? request.getSuccessList() : request.getFailureList();
    }

    static long before(final TxnRequest request, final TxnResult result)
    {
        return isChange(request, result.succeeded(), result.results()) ? result.revision() - 1 : result.revision();
    }

    private static boolean isChange(final TxnRequest txn, final boolean succeeded, final List<OpResult> all)
    {
        final Iterator<OpResult> results = all.iterator();
        boolean isChange = false;
        for (final RequestOp request : branch(txn, succeeded))
        {
            final OpResult result = results.next();
            if (request.hasRequestRange() && Ranges.isLimitedByStore(request.getRequestRange()))
            {
                results.next();
            }
            isChange |= request.hasRequestPut() || request.hasRequestDeleteRange() && result.count() > 0 ||
                request.hasRequestTxn() && isChange(request.getRequestTxn(), result.succeeded(), result.results());
        }
        return isChange;
    }

    private TxnResponse.Builder answer(final TxnRequest txn, final boolean succeeded, final List<OpResult> all)
    {
        final Iterator<OpResult> results = all.iterator();
        final TxnResponse.Builder answer = TxnResponse.newBuilder().setSucceeded(succeeded);
        for (final RequestOp request : branch(txn, succeeded))
        {
            final OpResult result = results.next();
            final ResponseOp.Builder response = ResponseOp.newBuilder();
            switch (request.getRequestCase())
            {
                case REQUEST_RANGE -> response.setResponseRange(
                    range(request.getRequestRange(), result, results).setHeader(header()));
                case REQUEST_PUT ->
                {
                    revision = after;
                    response.setResponsePut(put(request.getRequestPut(), result).setHeader(header()));
                }
                case REQUEST_DELETE_RANGE ->
                {
                    if (result.count() > 0)
                    {
                        revision = after;
                    }
                    response.setResponseDeleteRange(
                        delete(request.getRequestDeleteRange(), result).setHeader(header()));
                }
                default -> response.setResponseTxn(answer(request.getRequestTxn(), result.succeeded(), result.results())
                    .setHeader(ResponseHeader.getDefaultInstance()));
            }
            answer.addResponses(response);
        }
        return answer;
    }

    private ResponseHeader header()
    {
        return ResponseHeader.newBuilder().setRevision(revision).build();
    }

    private static RangeResponse.Builder range(
        final RangeRequest request, final OpResult found, final Iterator<OpResult> results)
    {
        final long count = Ranges.isLimitedByStore(request) ? results.next().count() : found.count();
        return Ranges.answer(request, found.keys(), found.hasMore(), count);
    }

    static PutResponse.Builder put(final PutRequest request, final OpResult result)
    {
        final PutResponse.Builder answer = PutResponse.newBuilder();
        result.key().filter(old -> request.getPrevKv()).ifPresent(old -> answer.setPrevKv(Ranges.message(old)));
        return answer;
    }

    static DeleteRangeResponse.Builder delete(final DeleteRangeRequest request, final OpResult result)
    {
        final DeleteRangeResponse.Builder answer = DeleteRangeResponse.newBuilder().setDeleted(result.count());
        if (request.getPrevKv())
        {
            result.keys().forEach(old -> answer.addPrevKvs(Ranges.message(old)));
        }
        return answer;
    }
}
