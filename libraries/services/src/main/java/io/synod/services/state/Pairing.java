// SPDX-License-Identifier: Apache-2.0
package io.synod.services.state;

import java.lang.reflect.Array;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;

import io.synod.services.state.ClassTraits.Kind;

/** Orders the contents of a restored hash table like those of the live one, without the encoder's order. */
final class Pairing
{
    private static final int MAX_DEPTH = 32;
    private static final long MULTIPLIER = 0x9e3779b97f4a7c15L;

    private final Set<Object> path = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Marks marks;

    Pairing(final Marks marks)
    {
        this.marks = marks;
    }

    /** The items of a collection, or the entries of a map. */
    static Collection<?> contentsOf(final Object table)
    {
        return table instanceof Map<?, ?> map ? map.entrySet() : (Collection<?>)table;
    }

    /** Returns the counterpart of each of the live contents, in their order. Both tables have the same size. */
    Iterator<?> counterparts(final Object live, final Object restored)
    {
        final Function<Object, Object> keyOf =
            content -> live instanceof Map ? ((Map.Entry<?, ?>)content).getKey() : content;
        final Map<Object, Object> byKey = new HashMap<>();
        contentsOf(restored).forEach(content -> byKey.put(keyOf.apply(content), content));
        final List<Object> counterparts = new ArrayList<>();
        final Map<Integer, Long> unmatched = new LinkedHashMap<>();
        for (final Object content : contentsOf(live))
        {
            final Object key = keyOf.apply(content);
            if (!byKey.containsKey(key))
            {
                unmatched.put(counterparts.size(), fingerprintOf(key));
            }
            counterparts.add(byKey.remove(key));
        }
        // A key without equals is found by what it holds. If none looks like it, the comparison with null fails.
        final Map<Long, Object> byFingerprint = new HashMap<>();
        byKey.forEach((key, content) -> byFingerprint.put(fingerprintOf(key), content));
        unmatched.forEach((index, fingerprint) -> counterparts.set(index, byFingerprint.remove(fingerprint)));
        return counterparts.iterator();
    }

    private long fingerprintOf(final Object value)
    {
        if (value == null || path.size() == MAX_DEPTH || !path.add(value))
        {
            return 0;
        }
        final ClassTraits traits = marks.traitsOf(value);
        long hash = traits.isCollection() || value.getClass().isArray() ? 0 : value.getClass().getName().hashCode();
        if (traits.kind == Kind.VALUE)
        {
            hash = (value instanceof Enum<?> constant ? constant.name() : value.toString()).chars().asLongStream()
                .reduce(hash, Pairing::mix);
        }
        else if (value instanceof Set<?> set)
        {
            hash = set.stream().mapToLong(item -> mix(1, fingerprintOf(item))).sum();
        }
        else if (value instanceof Map<?, ?> map)
        {
            hash = map.entrySet().stream()
                .mapToLong(entry -> mix(fingerprintOf(entry.getKey()), fingerprintOf(entry.getValue()))).sum();
        }
        else
        {
            for (final Object part : partsOf(value, traits))
            {
                hash = mix(hash, fingerprintOf(part));
            }
        }
        path.remove(value);
        return hash;
    }

    /** An object with an identity may refer to the whole state, so only the values in its fields count. */
    private Collection<?> partsOf(final Object value, final ClassTraits traits)
    {
        if (traits.adapter != null || traits.isCollection())
        {
            return traits.adapter != null ? traits.adapter.split(value) : contentsOf(value);
        }
        if (value.getClass().isArray())
        {
            return IntStream.range(0, Array.getLength(value)).mapToObj(i -> Array.get(value, i)).toList();
        }
        return traits.parts.stream().filter(part -> !part.isOpaque()).map(part -> part.reader().apply(value))
            .filter(part -> !traits.hasIdentity() || traits.isCustom() || part == null || isValue(marks.traitsOf(part)))
            .toList();
    }

    private static boolean isValue(final ClassTraits traits)
    {
        return traits.kind == Kind.VALUE || traits.isCustom() || !(traits.hasIdentity() || traits.isCollection());
    }

    private static long mix(final long hash, final long next)
    {
        final long product = (Long.rotateLeft(hash, 23) + next + 1) * MULTIPLIER;
        return product ^ (product >>> 29);
    }
}
