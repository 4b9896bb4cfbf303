// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.services;

import java.util.Map;
import java.util.TreeMap;

import io.synod.services.Command;
import io.synod.services.Query;
import io.synod.services.Service;

/** A service with a large state: a tree of small objects. */
public interface Archive
{
    /** With compressed pointers: the tree's entry 40, its key 24, the item 24, the string 24, and its array 176. */
    int HEAP_PER_ITEM = 288;
    int TEXT_LENGTH = 160;
    /** A member prints this whenever it has hashed the whole state. */
    String HASHED = "hashed a state";

    @Command
    void grow(int count);

    /** Changes an item. The padding only makes the log grow. */
    @Command
    long touch(long id, String padding);

    @Query
    long touches(long id);

    static Service<State> create()
    {
        Timeline.printLog();
        return Service.of(Archive.class, State::new);
    }

    /** One entry. */
    final class Item
    {
        String text;
        long touches;
    }

    /** The implementation. */
    final class State implements Archive
    {
        private final Map<Long, Item> items = new TreeMap<>();

        @Override
        public void grow(final int count)
        {
            for (int i = 0; i < count; i++)
            {
                final Item item = new Item();
                item.text = "x".repeat(TEXT_LENGTH);
                items.put((long)items.size(), item);
            }
        }

        @Override
        public long touch(final long id, final String padding)
        {
            return ++items.get(id).touches;
        }

        @Override
        public long touches(final long id)
        {
            return items.get(id).touches;
        }
    }
}
