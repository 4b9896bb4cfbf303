// SPDX-License-Identifier: Apache-2.0
package io.synod.services.state;

import java.io.IOException;
import java.lang.reflect.Array;

/** A value whose contents a {@link GraphReader} is reading. */
abstract class Assembly
{
    final int count;

    /** The item that is being read. */
    int index;

    Place destination;

    /** While a snapshot is verified, the value that has been encoded. */
    Object original;

    Assembly(final int count)
    {
        this.count = count;
    }

    /** Where the current item goes. */
    abstract Place place();

    abstract void accept(Object item);

    abstract Object finish() throws IOException;

    /** Whether {@link #finish} may look into the items, so that their collections must be filled by then. */
    boolean needsCompleteItems()
    {
        return false;
    }

    /** Fills an array. */
    static final class OfArray extends Assembly
    {
        private final Object array;
        private final Place items;

        OfArray(final Object array, final Place items)
        {
            super(Array.getLength(array));
            this.array = array;
            this.items = items;
        }

        @Override
        Place place()
        {
            return items;
        }

        @Override
        void accept(final Object item)
        {
            Array.set(array, index, item);
        }

        @Override
        Object finish()
        {
            return array;
        }
    }
}
