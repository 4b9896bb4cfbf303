// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import io.synod.failure.Reason;
import io.synod.store.KeyRange;
import io.synod.store.KeyValue;
import io.synod.transactions.protocol.Footprint;
import io.synod.transactions.protocol.KeyAdd;
import io.synod.transactions.protocol.KeyWrite;
import io.synod.transactions.protocol.Span;

/**
 * The buffered changes of one attempt at a transaction: writes, range deletes and adds (numeric increments). A key has
 * at most one write or add. If the attempt's earlier changes determine a key's value, an add is converted to a write. A
 * range delete determines the values of its keys, so no add lies in a deleted range.
 */
final class WriteBuffer
{
    private static final Comparator<byte[]> ORDER = Arrays::compareUnsigned;

    private final NavigableMap<byte[], KeyWrite> writes = new TreeMap<>(ORDER);
    private final NavigableMap<byte[], KeyAdd> adds = new TreeMap<>(ORDER);
    /** The deleted key ranges, by their first key. They are disjoint. */
    private final NavigableMap<byte[], Span> clears = new TreeMap<>(ORDER);
    private long length;

    long length()
    {
        return length;
    }

    Collection<KeyWrite> writes()
    {
        return writes.values();
    }

    Collection<KeyAdd> adds()
    {
        return adds.values();
    }

    Collection<Span> clears()
    {
        return clears.values();
    }

    boolean isEmpty()
    {
        return writes.isEmpty() && adds.isEmpty() && clears.isEmpty();
    }

    void write(final KeyWrite write)
    {
        final KeyWrite before = writes.put(write.key(), write);
        final KeyAdd add = adds.remove(write.key());
        length += write.length() - (before == null ? 0 : before.length()) - (add == null ? 0 : add.length());
    }

    void add(final KeyAdd add)
    {
        final KeyWrite known = known(add.key());
        if (known != null)
        {
            write(new KeyWrite(add.key(), sumOf(add, known.value())));
            return;
        }
        final KeyAdd before = adds.get(add.key());
        adds.put(add.key(), before == null ? add : new KeyAdd(add.key(), before.delta() + add.delta()));
        length += before == null ? add.length() : 0;
    }

    private static byte[] sumOf(final KeyAdd add, final byte[] value)
    {
        if (!KeyAdd.isNumber(value))
        {
            throw notANumber(List.of(add));
        }
        return add.addTo(value);
    }

    static TransactionAbortedException notANumber(final List<KeyAdd> suspects)
    {
        return new TransactionAbortedException(Reason.REJECTED, "it adds to a key whose value is not a decimal " +
            "number of 64 bits (" + KeyRange.of(suspects.get(0).key()) +
            (suspects.size() == 1 ? "" : ", or one of " + (suspects.size() - 1) + " others in its partition") +
            "): put a number there, or delete the key", null);
    }

    void clear(final Span span)
    {
        final Map<byte[], KeyWrite> written = within(writes, span);
        final Map<byte[], KeyAdd> added = within(adds, span);
        final Span reaching = clearOf(span.from());
        final Map<byte[], Span> joined =
            within(clears, reaching == null ? span : new Span(reaching.from(), span.limit()));
        final Span all = Footprint.merged(Stream.concat(joined.values().stream(), Stream.of(span)).toList()).get(0);
        length += lengthOf(all) - joined.values().stream().mapToLong(WriteBuffer::lengthOf).sum() -
            written.values().stream().mapToLong(KeyWrite::length).sum() -
            added.values().stream().mapToLong(KeyAdd::length).sum();
        written.clear();
        added.clear();
        joined.clear();
        clears.put(all.from(), all);
    }

    private static long lengthOf(final Span clear)
    {
        return 2L * Integer.BYTES + clear.length();
    }

    private static <V> Map<byte[], V> within(final NavigableMap<byte[], V> map, final Span span)
    {
        return span.limit() == null ? map.tailMap(span.from()) : map.subMap(span.from(), span.limit());
    }

    private Span clearOf(final byte[] key)
    {
        final Map.Entry<byte[], Span> floor = clears.floorEntry(key);
        return floor != null && floor.getValue().has(key) ? floor.getValue() : null;
    }

    void discard()
    {
        writes.clear();
        adds.clear();
        clears.clear();
        length = 0;
    }

    /**
     * Returns the key's value after the attempt's writes and range deletes; null if they do not determine the value.
     */
    KeyWrite known(final byte[] key)
    {
        final KeyWrite write = writes.get(key);
        return write != null || clearOf(key) == null ? write : new KeyWrite(key, null);
    }

    /** Returns the parts of a span that no range delete covers, in ascending order. */
    List<Span> uncleared(final Span span)
    {
        if (clears.isEmpty())
        {
            return List.of(span);
        }
        final List<Span> spans = new ArrayList<>();
        final Span first = clearOf(span.from());
        Span rest = first == null ? span : span.after(first);
        for (final Span clear : within(clears, span).values())
        {
            if (rest != null && rest.before(clear) != null)
            {
                spans.add(rest.before(clear));
            }
            rest = rest == null ? null : rest.after(clear);
        }
        if (rest != null)
        {
            spans.add(rest);
        }
        return spans;
    }

    /** Counts the deletes of single keys in a span. Each may hide a stored key, so a read must fetch that many more. */
    long deletesIn(final Span span)
    {
        return writes.isEmpty() ? 0 :
            within(writes, span).values().stream().filter(write -> write.value() == null).count();
    }

    /** Returns a function that applies the writes and adds buffered so far to the keys that were read from a span. */
    UnaryOperator<List<KeyValue>> overlay(final Span span, final int mostKeys, final boolean isReverse)
    {
        final List<KeyWrite> written = writes.isEmpty() ? List.of() : List.copyOf(within(writes, span).values());
        final List<KeyAdd> added = adds.isEmpty() ? List.of() : List.copyOf(within(adds, span).values());
        return written.isEmpty() && added.isEmpty() ? UnaryOperator.identity() : stored ->
        {
            final Map<byte[], KeyValue> merged = new TreeMap<>(isReverse ? Collections.reverseOrder(ORDER) : ORDER);
            stored.forEach(found -> merged.put(found.keyBytes(), found));
            written.forEach(write -> merged.compute(write.key(), (key, old) -> valueOf(write)));
            added.forEach(add -> merged.compute(add.key(),
                (key, old) -> valueOf(new KeyWrite(key, sumOf(add, old == null ? null : old.value())))));
            return merged.values().stream().limit(mostKeys).toList();
        };
    }

    /** Converts a buffered write to the result of a read; null for a delete. */
    static KeyValue valueOf(final KeyWrite own)
    {
        return own.value() == null ? null : KeyValue.of(own.key().clone(), own.value().clone(), 0, 0, 0);
    }
}
