// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.etcd.jetcd.api.Event;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeRequest.SortOrder;
import io.etcd.jetcd.api.RangeRequest.SortTarget;
import io.etcd.jetcd.api.RangeResponse;

import io.synod.store.Change;
import io.synod.store.KeyRange;
import io.synod.store.KeyValue;
import io.synod.store.Op;
import io.synod.store.Read;

/** Translates etcd range requests into store reads, and builds their responses. */
final class Ranges
{
    /** As a range end, a single zero byte means that the range is unbounded. */
    static final ByteString ZERO = ByteString.copyFrom(new byte[1]);
    static final Comparator<ByteString> ORDER = ByteString.unsignedLexicographicalComparator();

    private Ranges()
    {
    }

    static KeyRange of(final ByteString key, final ByteString end)
    {
        return end.isEmpty() ? KeyRange.of(key.toByteArray()) :
            KeyRange.between(key.toByteArray(), end.equals(ZERO) ? null : end.toByteArray());
    }

    /** Whether the store can apply the request's limit. Sorting and filtering need all keys first. */
    static boolean isLimitedByStore(final RangeRequest request)
    {
        return request.getLimit() > 0 && request.getLimit() <= Integer.MAX_VALUE && !request.getCountOnly() &&
            !isSorted(request) && !isFiltered(request);
    }

    private static boolean isSorted(final RangeRequest request)
    {
        return request.getSortTarget() != SortTarget.KEY || request.getSortOrder() == SortOrder.DESCEND;
    }

    private static boolean isFiltered(final RangeRequest request)
    {
        return request.getMinModRevision() != 0 || request.getMaxModRevision() != 0 ||
            request.getMinCreateRevision() != 0 || request.getMaxCreateRevision() != 0;
    }

    static Read read(final RangeRequest request)
    {
        final Read all = Op.list(of(request.getKey(), request.getRangeEnd()))
            .atRevision(Math.max(0, request.getRevision()));
        if (request.getCountOnly())
        {
            return all.onlyCount();
        }
        final Read read = request.getKeysOnly() && request.getSortTarget() != SortTarget.VALUE ?
            all.withoutValues() : all;
        return isLimitedByStore(request) ? read.first((int)request.getLimit()) : read;
    }

    /** Returns a read that counts all keys of a range, for when only some were fetched. */
    static Read count(final RangeRequest request)
    {
        return Op.list(of(request.getKey(), request.getRangeEnd())).atRevision(Math.max(0, request.getRevision()))
            .onlyCount();
    }

    /**
     * Builds a response without a header.
     *
     * @param found   all keys of the range, or the first ones if the request {@link #isLimitedByStore}.
     * @param hasMore whether {@code found} is incomplete.
     * @param count   the number of keys in the whole range.
     */
    static RangeResponse.Builder answer(
        final RangeRequest request, final List<KeyValue> found, final boolean hasMore, final long count)
    {
        final RangeResponse.Builder answer = RangeResponse.newBuilder().setCount(count).setMore(hasMore);
        if (request.getCountOnly())
        {
            return answer.setMore(false);
        }
        Stream<KeyValue> keys = found.stream();
        if (isFiltered(request))
        {
            keys = keys.filter(key -> isWithin(key.revision(), request.getMinModRevision(),
                request.getMaxModRevision()) &&
                isWithin(key.created(), request.getMinCreateRevision(), request.getMaxCreateRevision()));
        }
        if (isSorted(request))
        {
            final Comparator<KeyValue> order = orderOf(request.getSortTarget());
            keys = keys.sorted(request.getSortOrder() == SortOrder.DESCEND ? order.reversed() : order);
        }
        final List<KeyValue> all = isFiltered(request) || isSorted(request) ? keys.toList() : found;
        final boolean exceedsLimit = request.getLimit() > 0 && all.size() > request.getLimit();
        for (final KeyValue key : exceedsLimit ? all.subList(0, (int)request.getLimit()) : all)
        {
            answer.addKvs(message(key, !request.getKeysOnly()));
        }
        return answer.setMore(hasMore || exceedsLimit);
    }

    private static boolean isWithin(final long revision, final long min, final long max)
    {
        return revision >= min && (max == 0 || revision <= max);
    }

    private static Comparator<KeyValue> orderOf(final SortTarget target)
    {
        return switch (target)
        {
            case VERSION -> Comparator.comparingLong(KeyValue::version);
            case CREATE -> Comparator.comparingLong(KeyValue::created);
            case MOD -> Comparator.comparingLong(KeyValue::revision);
            case VALUE -> (one, other) -> Arrays.compareUnsigned(one.valueWithoutCopy(), other.valueWithoutCopy());
            default -> (one, other) -> Arrays.compareUnsigned(one.keyBytes(), other.keyBytes());
        };
    }

    /** Builds the event for a change, without the key's previous state. */
    static Event.Builder event(final Change change)
    {
        final Event.Builder event = Event.newBuilder();
        if (change.isDeleted())
        {
            event.setType(Event.EventType.DELETE).getKvBuilder()
                .setKey(UnsafeByteOperations.unsafeWrap(change.keyBytes())).setModRevision(change.revision());
        }
        change.now().ifPresent(now -> event.setKv(message(now)));
        return event;
    }

    static io.etcd.jetcd.api.KeyValue message(final KeyValue key)
    {
        return message(key, true);
    }

    private static io.etcd.jetcd.api.KeyValue message(final KeyValue key, final boolean hasValue)
    {
        final io.etcd.jetcd.api.KeyValue.Builder message = io.etcd.jetcd.api.KeyValue.newBuilder()
            .setKey(UnsafeByteOperations.unsafeWrap(key.keyBytes())).setCreateRevision(key.created())
            .setModRevision(key.revision()).setVersion(key.version()).setLease(key.lease());
        return (hasValue ? message.setValue(UnsafeByteOperations.unsafeWrap(key.valueWithoutCopy())) : message).build();
    }
}
