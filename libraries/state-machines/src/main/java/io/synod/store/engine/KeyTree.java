// SPDX-License-Identifier: Apache-2.0
package io.synod.store.engine;

import java.util.Arrays;
import java.util.function.Predicate;

/**
 * A B+ tree with one item per key. It is copy-on-write, so {@link #freeze} costs nothing. Each node belongs to an
 * <em>edition</em>, the period between two freezes, and only nodes of the current edition are changed in place. Older
 * nodes are copied first.
 */
public final class KeyTree<T extends KeyTree.Item>
{
    /** A value in a tree. */
    public interface Item
    {
        /** The item's key. The array must not be modified. */
        byte[] key();
    }

    /** A node with fewer items is merged with its neighbour, if the merged node would still have spare capacity. */
    private static final int MIN_ITEMS = TreeNode.CAPACITY / 4;
    private static final int MAX_JOINED = TreeNode.CAPACITY * 3 / 4;

    private Object edition = new Object();
    private TreeNode root;
    /** The upper part of a node that {@link #put} has just split, which is yet to be inserted into the parent. */
    private TreeNode upper;
    /** The leaf in which the last {@link #get} found its key; null if the key was missing. */
    private TreeNode foundIn;
    private int foundAt;

    public KeyTree()
    {
        this(null);
    }

    private KeyTree(final TreeNode root)
    {
        this.root = root == null ? new TreeNode(edition, true) : root;
    }

    /** Returns an immutable snapshot, which other threads may read while this tree changes. */
    public KeyTree<T> freeze()
    {
        edition = new Object();
        return new KeyTree<>(root);
    }

    /** Like {@link #get}, but changes no fields, so several threads can call it on a frozen tree. */
    public T find(final byte[] key)
    {
        final TreeNode node = leafOf(key);
        final int index = node.floor(key);
        return node.has(index, key) ? itemOf(node, index) : null;
    }

    private TreeNode leafOf(final byte[] key)
    {
        TreeNode node = root;
        while (!node.isLeaf)
        {
            node = node.child(node.childOf(key));
        }
        return node;
    }

    @SuppressWarnings("unchecked")
    private T itemOf(final TreeNode leaf, final int index)
    {
        return (T)leaf.items[index];
    }

    /** Returns null if there is no such key. */
    public T get(final byte[] key)
    {
        final TreeNode node = leafOf(key);
        final int index = node.floor(key);
        foundIn = node.has(index, key) ? node : null;
        foundAt = index;
        return foundIn == null ? null : itemOf(node, index);
    }

    /** A faster {@link #put}, for a key that the last call of {@link #get} found. */
    public void replace(final T item)
    {
        // If the leaf belongs to the current edition, so do all its ancestors, and nothing needs to be copied.
        if (foundIn.edition == edition)
        {
            foundIn.items[foundAt] = item;
        }
        else
        {
            put(item);
        }
    }

    public void put(final T item)
    {
        final TreeNode lower = put(root, item);
        root = lower;
        if (upper != null)
        {
            root = new TreeNode(edition, false);
            root.insert(0, lower.keys[0], lower);
            root.insert(1, upper.keys[0], upper);
            upper = null;
        }
    }

    private TreeNode put(final TreeNode old, final T item)
    {
        final TreeNode node = old.of(edition);
        final byte[] key = item.key();
        if (!node.isLeaf)
        {
            final int index = node.childOf(key);
            if (index == 0 && Arrays.compareUnsigned(key, node.keys[0]) < 0)
            {
                node.keys[0] = key;
            }
            node.items[index] = put(node.child(index), item);
            if (upper != null)
            {
                upper = node.insert(index + 1, upper.keys[0], upper);
            }
            return node;
        }
        final int index = node.floor(key);
        if (node.has(index, key))
        {
            node.items[index] = item;
        }
        else
        {
            upper = node.insert(index + 1, key, item);
        }
        return node;
    }

    /** Removes a key, which must exist. */
    public void remove(final byte[] key)
    {
        root = remove(root, key);
        while (!root.isLeaf && root.count == 1)
        {
            root = root.child(0);
        }
        if (root.count == 0)
        {
            root = new TreeNode(edition, true);
        }
    }

    private TreeNode remove(final TreeNode old, final byte[] key)
    {
        final TreeNode node = old.of(edition);
        if (node.isLeaf)
        {
            node.remove(node.floor(key));
            return node;
        }
        final int index = node.childOf(key);
        final TreeNode child = remove(node.child(index), key);
        node.items[index] = child;
        if (child.count == 0)
        {
            node.remove(index);
        }
        else if (child.count < MIN_ITEMS && node.count > 1)
        {
            join(node, Math.max(0, index - 1));
        }
        return node;
    }

    /** Merges the child at an index with the next child, if their items fit into one node. */
    private void join(final TreeNode node, final int index)
    {
        final TreeNode right = node.child(index + 1);
        if (node.child(index).count + right.count > MAX_JOINED)
        {
            return;
        }
        final TreeNode joined = node.child(index).of(edition);
        joined.append(right, 0);
        node.items[index] = joined;
        node.remove(index + 1);
    }

    /**
     * Visits the keys in {@code [from, limit)} in order. A null limit means no upper bound. Returns false if the
     * visitor stopped the scan.
     */
    public boolean scan(final byte[] from, final byte[] limit, final Predicate<T> visitor)
    {
        return scan(root, from, limit, visitor);
    }

    private boolean scan(
        final TreeNode node, final byte[] from, final byte[] limit, final Predicate<T> visitor)
    {
        final int floor = node.floor(from);
        if (!node.isLeaf)
        {
            final int first = Math.max(0, floor);
            for (int i = first; i < node.count && (i == first || isBelow(node.keys[i], limit)); i++)
            {
                if (!scan(node.child(i), from, limit, visitor))
                {
                    return false;
                }
            }
            return true;
        }
        for (int i = node.has(floor, from) ? floor : floor + 1; i < node.count && isBelow(node.keys[i], limit); i++)
        {
            if (!visitor.test(itemOf(node, i)))
            {
                return false;
            }
        }
        return true;
    }

    /** Like {@link #scan}, in descending order. */
    public boolean scanBack(final byte[] from, final byte[] limit, final Predicate<T> visitor)
    {
        return scanBack(root, from, limit, visitor);
    }

    private boolean scanBack(final TreeNode node, final byte[] from, final byte[] limit, final Predicate<T> visitor)
    {
        final int floor = limit == null ? node.count - 1 : node.floor(limit);
        for (int i = limit != null && node.has(floor, limit) ? floor - 1 : floor; i >= 0; i--)
        {
            final boolean isBeforeRange = isBelow(node.keys[i], from);
            if (node.isLeaf ? !isBeforeRange && !visitor.test(itemOf(node, i)) :
                !scanBack(node.child(i), from, limit, visitor))
            {
                return false;
            }
            if (isBeforeRange)
            {
                break;
            }
        }
        return true;
    }

    private static boolean isBelow(final byte[] key, final byte[] limit)
    {
        return limit == null || Arrays.compareUnsigned(key, limit) < 0;
    }
}
