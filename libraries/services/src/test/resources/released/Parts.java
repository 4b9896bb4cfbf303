// SPDX-License-Identifier: Apache-2.0
package org.parts;

import java.util.*;

public interface Parts
{
    /** Release 1.0.0 accepts it. */
    class Cached
    {
        long sum;
        transient long last;

        public void put(final long amount)
        {
            sum += last = amount;
        }

        public long sum()
        {
            return sum;
        }
    }

    abstract class Forwarding extends AbstractList<Long>
    {
        final List<Long> items = new ArrayList<>();

        public Long get(final int index)
        {
            return items.get(index);
        }

        public int size()
        {
            return items.size();
        }

        public boolean add(final Long item)
        {
            return items.add(item);
        }

        public void put(final long amount)
        {
            items.add(amount);
        }

        public long sum()
        {
            return items.stream().mapToLong(each -> each).sum();
        }
    }

    class Inheriting extends Forwarding
    {
    }

    /** Release 1.0.0 refuses it, because it has no constructor without parameters. */
    class Step
    {
        final long size;

        Step(final long size)
        {
            this.size = size;
        }
    }

    class Stepped extends Cached
    {
        final Step step = new Step(1);
    }
}
