// SPDX-License-Identifier: Apache-2.0
package io.synod.store.engine;

import java.util.Arrays;

/**
 * A node of a {@link KeyTree}. In a leaf, {@code keys} contains the key of each item. In an inner node, the items are
 * children, and each key is a lower bound for the keys of its child.
 */
final class TreeNode
{
    static final int CAPACITY = 64;

    final Object edition;
    final boolean isLeaf;
    final byte[][] keys;
    final Object[] items;
    int count;

    TreeNode(final Object edition, final boolean isLeaf)
    {
        this.edition = edition;
        this.isLeaf = isLeaf;
        keys = new byte[CAPACITY][];
        items = new Object[CAPACITY];
    }

    /** Returns this node, or a copy if it is from an older edition (a period between two freezes of the tree). */
    TreeNode of(final Object newEdition)
    {
        if (edition == newEdition)
        {
            return this;
        }
        final TreeNode copy = new TreeNode(newEdition, isLeaf);
        copy.append(this, 0);
        return copy;
    }

    /** Returns the index of the last key at or below the given key, or -1 if there is none. */
    int floor(final byte[] key)
    {
        final int found = Arrays.binarySearch(keys, 0, count, key, Arrays::compareUnsigned);
        return found >= 0 ? found : ~found - 1;
    }

    int childOf(final byte[] key)
    {
        return Math.max(0, floor(key));
    }

    TreeNode child(final int index)
    {
        return (TreeNode)items[index];
    }

    boolean has(final int index, final byte[] key)
    {
        return index >= 0 && Arrays.equals(keys[index], key);
    }

    /** Inserts an item. If this node was full, splits it and returns the upper part; otherwise returns null. */
    TreeNode insert(final int index, final byte[] key, final Object item)
    {
        if (count < CAPACITY)
        {
            System.arraycopy(keys, index, keys, index + 1, count - index);
            System.arraycopy(items, index, items, index + 1, count - index);
            keys[index] = key;
            items[index] = item;
            count++;
            return null;
        }
        // Split at the end for an append, so that ascending inserts leave full nodes.
        final int kept = index == CAPACITY ? CAPACITY : CAPACITY / 2;
        final TreeNode upper = new TreeNode(edition, isLeaf);
        upper.append(this, kept);
        Arrays.fill(keys, kept, CAPACITY, null);
        Arrays.fill(items, kept, CAPACITY, null);
        count = kept;
        if (index > kept || index == CAPACITY)
        {
            upper.insert(index - kept, key, item);
        }
        else
        {
            insert(index, key, item);
        }
        return upper;
    }

    void remove(final int index)
    {
        count--;
        System.arraycopy(keys, index + 1, keys, index, count - index);
        System.arraycopy(items, index + 1, items, index, count - index);
        keys[count] = null;
        items[count] = null;
    }

    void append(final TreeNode other, final int from)
    {
        final int added = other.count - from;
        System.arraycopy(other.keys, from, keys, count, added);
        System.arraycopy(other.items, from, items, count, added);
        count += added;
    }
}
