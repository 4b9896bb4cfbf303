// SPDX-License-Identifier: Apache-2.0
package io.synod.serializability;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * One open transaction of the system under test, as a {@link Workload} sees it. Keys are numbers, and each stores a
 * list of numbers. A register is a list of at most one number.
 *
 * @param <X> the exception that the system throws.
 */
public interface KeyValues<X extends Exception>
{
    /** Returns the list of a key; empty if the key does not exist. */
    List<Long> get(long key) throws X;

    /** Creates a key, or replaces its list. */
    void put(long key, List<Long> list) throws X;

    /** Returns the keys that exist from {@code from} up to but excluding {@code limit}, with their lists. */
    Map<Long, List<Long>> range(long from, long limit) throws X;

    /** Adds an element to the end of a key's list. By default, reads the list and writes it back. */
    default void append(final long key, final long element) throws X
    {
        final List<Long> list = new ArrayList<>(get(key));
        list.add(element);
        put(key, list);
    }
}
