// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import java.util.ArrayList;
import java.util.List;

import com.google.protobuf.MessageOrBuilder;
import io.etcd.jetcd.api.Compare;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import io.grpc.Status;

import io.synod.store.Condition;
import io.synod.store.Condition.Property;
import io.synod.store.Condition.Relation;
import io.synod.store.Delete;
import io.synod.store.KeyRange;
import io.synod.store.Op;
import io.synod.store.Put;
import io.synod.store.Txn;

/** Translates etcd's writes and transactions into store operations. */
final class OpTranslator
{
    private static final byte[] NOTHING = new byte[0];
    private static final Relation[] RELATIONS = {
        Relation.EQUAL, Relation.GREATER, Relation.LESS, Relation.NOT_EQUAL};
    /** The target value and the field number for comparing a key's lease. jetcd's generated messages lack both. */
    private static final int TARGET_LEASE = 4;
    private static final int LEASE_FIELD = 8;

    private OpTranslator()
    {
    }

    static Put of(final PutRequest request)
    {
        final Put put = Op.putWithoutCopy(request.getKey().toByteArray(),
            request.getIgnoreValue() ? NOTHING : request.getValue().toByteArray()).withLease(request.getLease());
        final Put withValue = request.getIgnoreValue() ? put.keepingValue() : put;
        final Put withLease = request.getIgnoreLease() ? withValue.keepingLease() : withValue;
        return request.getPrevKv() ? withLease.returningOld() : withLease;
    }

    static Delete of(final DeleteRangeRequest request)
    {
        final Delete delete = Op.delete(Ranges.of(request.getKey(), request.getRangeEnd()));
        return request.getPrevKv() ? delete.returningOld() : delete;
    }

    static Txn of(final TxnRequest request)
    {
        return Txn.when(request.getCompareList().stream().map(OpTranslator::of).toArray(Condition[]::new))
            .then(of(request.getSuccessList())).otherwise(of(request.getFailureList()));
    }

    /**
     * Returns one operation per request. A read that fetches only the first keys of a range gets a second operation,
     * which counts all keys of the range, because etcd's response includes that total.
     */
    private static Op[] of(final List<RequestOp> requests)
    {
        final List<Op> ops = new ArrayList<>();
        for (final RequestOp request : requests)
        {
            switch (request.getRequestCase())
            {
                case REQUEST_RANGE ->
                {
                    ops.add(Ranges.read(request.getRequestRange()));
                    if (Ranges.isLimitedByStore(request.getRequestRange()))
                    {
                        ops.add(Ranges.count(request.getRequestRange()));
                    }
                }
                case REQUEST_PUT -> ops.add(of(request.getRequestPut()));
                case REQUEST_DELETE_RANGE -> ops.add(of(request.getRequestDeleteRange()));
                default -> ops.add(of(request.getRequestTxn()));
            }
        }
        return ops.toArray(Op[]::new);
    }

    private static Condition of(final Compare compare)
    {
        final KeyRange range = Ranges.of(compare.getKey(), compare.getRangeEnd());
        if (compare.getResultValue() < 0 || compare.getResultValue() >= RELATIONS.length)
        {
            throw unknown("result", compare.getResultValue());
        }
        final Relation relation = RELATIONS[compare.getResultValue()];
        return switch (compare.getTargetValue())
        {
            case Compare.CompareTarget.VERSION_VALUE ->
                Condition.of(range, Property.VERSION, relation, compare.getVersion());
            case Compare.CompareTarget.CREATE_VALUE ->
                Condition.of(range, Property.CREATED, relation, compare.getCreateRevision());
            case Compare.CompareTarget.MOD_VALUE ->
                Condition.of(range, Property.REVISION, relation, compare.getModRevision());
            case TARGET_LEASE -> Condition.of(range, Property.LEASE, relation, unknownNumber(compare, LEASE_FIELD));
            case Compare.CompareTarget.VALUE_VALUE ->
                Condition.ofValue(range, relation, compare.getValue().toByteArray());
            default -> throw unknown("target", compare.getTargetValue());
        };
    }

    private static RuntimeException unknown(final String field, final int number)
    {
        return Status.INVALID_ARGUMENT.withDescription("synod: a comparison has " + field + " " + number +
            ", which is not supported").asRuntimeException();
    }

    /** Returns the value of a field that jetcd's generated messages lack; 0 if it is not set. */
    static long unknownNumber(final MessageOrBuilder message, final int field)
    {
        final List<Long> numbers = message.getUnknownFields().getField(field).getVarintList();
        return numbers.isEmpty() ? 0 : numbers.get(numbers.size() - 1);
    }
}
