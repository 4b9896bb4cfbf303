// SPDX-License-Identifier: Apache-2.0
package io.synod.serializability;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * One read or write within a transaction. A key is either a list, which is only appended to, or a register, which is
 * only overwritten. No number may be written to the same key twice in a history, so that a read identifies its writers.
 */
public sealed interface Access
{
    /** Performs this access, and returns it with its result. */
    <X extends Exception> Access runOn(KeyValues<X> transaction) throws X;

    /** Performs accesses in order, and returns them with their results. */
    static <X extends Exception> List<Access> runAll(final List<Access> plan, final KeyValues<X> transaction) throws X
    {
        final List<Access> done = new ArrayList<>(plan.size());
        for (final Access access : plan)
        {
            done.add(access.runOn(transaction));
        }
        return done;
    }

    /**
     * Adds an element to the end of a list.
     *
     * @param key     the list's key.
     * @param element the new element.
     */
    record Append(long key, long element) implements Access
    {
        @Override
        public <X extends Exception> Access runOn(final KeyValues<X> transaction) throws X
        {
            transaction.append(key, element);
            return this;
        }

        @Override
        public String toString()
        {
            return "append(" + key + ", " + element + ")";
        }
    }

    /**
     * Overwrites a register.
     *
     * @param key   the register's key.
     * @param value the new value.
     */
    record Write(long key, long value) implements Access
    {
        @Override
        public <X extends Exception> Access runOn(final KeyValues<X> transaction) throws X
        {
            transaction.put(key, List.of(value));
            return this;
        }

        @Override
        public String toString()
        {
            return "write(" + key + ", " + value + ")";
        }
    }

    /**
     * Reads one key.
     *
     * @param key    the key.
     * @param result the list's elements or the register's value; empty if the key did not exist; null if not read yet.
     */
    record Read(long key, List<Long> result) implements Access
    {
        /** Keeps a copy of the result. */
        public Read
        {
            result = result == null ? null : List.copyOf(result);
        }

        @Override
        public <X extends Exception> Access runOn(final KeyValues<X> transaction) throws X
        {
            return new Read(key, transaction.get(key));
        }

        @Override
        public String toString()
        {
            return "read(" + key + ")" + (result == null ? "" : " = " + result);
        }
    }

    /**
     * Reads a range of keys, and thereby also observes which keys in it do not exist.
     *
     * @param from   the first key of the range.
     * @param limit  the first key after the range.
     * @param result what was found for each key, as in {@link Read}; null if not read yet.
     */
    record ReadRange(long from, long limit, Map<Long, List<Long>> result) implements Access
    {
        /** Keeps a copy of the result, and rejects a range that ends before it starts. */
        public ReadRange
        {
            if (limit < from)
            {
                throw new IllegalArgumentException("the range's limit " + limit + " is before its start " + from);
            }
            if (result != null)
            {
                final SortedMap<Long, List<Long>> copy = new TreeMap<>();
                result.forEach((key, list) -> copy.put(key, List.copyOf(list)));
                result = Collections.unmodifiableSortedMap(copy);
            }
        }

        @Override
        public <X extends Exception> Access runOn(final KeyValues<X> transaction) throws X
        {
            return new ReadRange(from, limit, transaction.range(from, limit));
        }

        @Override
        public String toString()
        {
            return "range(" + from + ", " + limit + ")" + (result == null ? "" : " = " + result);
        }
    }
}
