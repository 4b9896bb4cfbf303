// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.util.concurrent.atomic.LongAdder;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.LinkedListMultimap;
import com.google.common.util.concurrent.AtomicDouble;
import it.unimi.dsi.fastutil.longs.LongArrayFIFOQueue;
import org.eclipse.collections.impl.list.mutable.primitive.LongArrayList;

/** Services that an unshaped version can have, although its snapshots lose their data. */
final class Notebooks
{
    private Notebooks()
    {
    }

    /** A new version stores all of this. */
    static final class Storable implements Shown
    {
        final LinkedListMultimap<String, Integer> orders = LinkedListMultimap.create();
        final AtomicDouble total = new AtomicDouble();
        final LongArrayList prices = new LongArrayList();
        final KotlinState.Wallet wallet = new KotlinState.Wallet();
        int count;

        /** Each number changes another field. */
        @Override
        public void add(final int number)
        {
            switch (number)
            {
                case 1 -> orders.put("ann", number);
                case 2 -> total.addAndGet(number);
                case 3 -> prices.add(number);
                case 4 -> wallet.deposit(number);
                default -> count++;
            }
        }

        @Override
        public String show()
        {
            return orders + " " + total + " " + prices + " " + wallet.total() + " " + count;
        }
    }

    static final class Unordered implements StateTest.Anything
    {
        final ArrayListMultimap<String, Integer> orders = ArrayListMultimap.create();
    }

    static final class Queued implements StateTest.Anything
    {
        final LongArrayFIFOQueue waiting = new LongArrayFIFOQueue();
    }

    static final class Hits extends LongAdder
    {
        private static final long serialVersionUID = 1;
    }

    static final class Counting implements StateTest.Anything
    {
        final Hits hits = new Hits();
    }
}
