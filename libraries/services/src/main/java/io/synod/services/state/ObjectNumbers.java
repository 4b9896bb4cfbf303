// SPDX-License-Identifier: Apache-2.0
package io.synod.services.state;

import java.util.ArrayList;
import java.util.List;

/** Numbers objects by their identity, from 0. It takes a third of the heap that an identity map to integers would. */
final class ObjectNumbers
{
    static final int NONE = -1;

    private final List<Object> objects = new ArrayList<>();

    /** An open hash table of the numbers plus 1. */
    private int[] table = new int[16];

    int numberOf(final Object object)
    {
        return table[indexOf(object)] - 1;
    }

    /** Returns the number of a known object. Gives any other the next number, and returns {@link #NONE}. */
    int meet(final Object object)
    {
        final int index = indexOf(object);
        if (table[index] != 0)
        {
            return table[index] - 1;
        }
        objects.add(object);
        table[index] = objects.size();
        if (objects.size() > table.length / 2)
        {
            table = new int[2 * table.length];
            for (int i = 0; i < objects.size(); i++)
            {
                table[indexOf(objects.get(i))] = i + 1;
            }
        }
        return NONE;
    }

    private int indexOf(final Object object)
    {
        final int mask = table.length - 1;
        int index = System.identityHashCode(object) & mask;
        while (table[index] != 0 && objects.get(table[index] - 1) != object)
        {
            index = (index + 1) & mask;
        }
        return index;
    }
}
