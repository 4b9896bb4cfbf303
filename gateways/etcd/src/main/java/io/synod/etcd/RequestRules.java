// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;

/** The validation that etcd applies to a request before it accesses any key. */
final class RequestRules
{
    /**
     * The maximum length of each of a transaction's three lists: its comparisons and its two branches. For a nested
     * transaction, the limit is reduced by the length of the enclosing transaction's longest list.
     */
    private static final int MAX_OPS = 128;

    /** Keys that a request deletes. */
    private record Span(ByteString from, ByteString limit)
    {
        boolean has(final ByteString key)
        {
            return Ranges.ORDER.compare(from, key) <= 0 && Ranges.ORDER.compare(key, limit) < 0;
        }
    }

    /** The keys that a list of operations puts, and the ranges that it deletes. */
    private record Changes(Set<ByteString> put, List<Span> deleted)
    {
        void put(final ByteString key)
        {
            EtcdError.DUPLICATE_KEY.throwIf(!put.add(key) || deleted.stream().anyMatch(span -> span.has(key)));
        }
    }

    private RequestRules()
    {
    }

    static void checkKey(final ByteString key)
    {
        EtcdError.EMPTY_KEY.throwIf(key.isEmpty());
    }

    static void check(final PutRequest request)
    {
        checkKey(request.getKey());
        EtcdError.VALUE_PROVIDED.throwIf(request.getIgnoreValue() && !request.getValue().isEmpty());
        EtcdError.LEASE_PROVIDED.throwIf(request.getIgnoreLease() && request.getLease() != 0);
    }

    static void check(final TxnRequest request)
    {
        check(request, MAX_OPS);
        changesOf(request.getSuccessList());
        changesOf(request.getFailureList());
    }

    private static void check(final TxnRequest request, final int maxOps)
    {
        final int ops = Math.max(request.getCompareCount(),
            Math.max(request.getSuccessCount(), request.getFailureCount()));
        EtcdError.TOO_MANY_OPS.throwIf(ops > maxOps);
        request.getCompareList().forEach(compare -> checkKey(compare.getKey()));
        request.getSuccessList().forEach(op -> check(op, maxOps - ops));
        request.getFailureList().forEach(op -> check(op, maxOps - ops));
    }

    private static void check(final RequestOp op, final int maxOps)
    {
        switch (op.getRequestCase())
        {
            case REQUEST_RANGE -> checkKey(op.getRequestRange().getKey());
            case REQUEST_PUT -> check(op.getRequestPut());
            case REQUEST_DELETE_RANGE -> checkKey(op.getRequestDeleteRange().getKey());
            case REQUEST_TXN -> check(op.getRequestTxn(), maxOps);
            default -> throw EtcdError.KEY_NOT_FOUND.exception();
        }
    }

    /** Rejects a key that is put twice, or put and deleted. A nested transaction's two branches do not conflict. */
    private static Changes changesOf(final List<RequestOp> ops)
    {
        final Changes changes = new Changes(new HashSet<>(), new ArrayList<>());
        ops.stream().filter(RequestOp::hasRequestDeleteRange)
            .forEach(op -> changes.deleted.add(spanOf(op.getRequestDeleteRange())));
        for (final RequestOp op : ops)
        {
            if (op.hasRequestTxn())
            {
                final Changes then = changesOf(op.getRequestTxn().getSuccessList());
                final Changes otherwise = changesOf(op.getRequestTxn().getFailureList());
                final Set<ByteString> either = new HashSet<>(then.put);
                either.addAll(otherwise.put);
                either.forEach(changes::put);
                changes.deleted.addAll(then.deleted);
                changes.deleted.addAll(otherwise.deleted);
            }
        }
        ops.stream().filter(RequestOp::hasRequestPut).forEach(op -> changes.put(op.getRequestPut().getKey()));
        return changes;
    }

    private static Span spanOf(final DeleteRangeRequest request)
    {
        final ByteString key = request.getKey();
        return new Span(key, request.getRangeEnd().isEmpty() ? key.concat(Ranges.ZERO) : request.getRangeEnd());
    }
}
