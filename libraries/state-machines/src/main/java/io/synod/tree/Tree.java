// SPDX-License-Identifier: Apache-2.0
package io.synod.tree;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

import io.synod.store.engine.KeyTree;

/** The nodes of the ZooKeeper-style tree. Each change has a transaction id, the zxid, which only increases. */
final class Tree
{
    /** The nodes that exist from the start. Clients read some of them. */
    private static final List<String> FIRST =
        List.of("/", "/zookeeper", TreeRequest.MEMBERS_PATH, "/zookeeper/quota");
    private static final long FIRST_ZXID = 1L << 32;

    /** The state to which a rollback returns. */
    private record Saved(
        KeyTree<Znode> nodes, KeyTree<OwnedPath> owned, long digest, long nodeCount, long size, long heap)
    {
    }

    private KeyTree<Znode> nodes = new KeyTree<>();
    private KeyTree<OwnedPath> owned = new KeyTree<>();
    private long zxid = FIRST_ZXID;
    private long digest;
    private long nodeCount;
    private long size;
    private long heap;
    private Saved saved;
    /** Keys changed since the last {@link #takeChangedKeys}. May include duplicates and unchanged nodes. */
    private List<byte[]> changedKeys = new ArrayList<>();

    Tree()
    {
        for (final String path : FIRST)
        {
            final boolean isConfig = path.endsWith("config");
            final Znode node = Znode.of(TreePath.keyOf(path), new byte[0],
                isConfig ? List.of(new Acl(Acl.READ, Identity.ANYONE)) : Acl.OPEN, NodeOwner.NOBODY, 0, 0);
            insert(path.equals("/") ? node.withFirstChildren(1) : path.equals("/zookeeper") ?
                node.withFirstChildren(2) : node);
        }
    }

    static boolean isReserved(final String path)
    {
        return FIRST.contains(path);
    }

    long zxid()
    {
        return zxid;
    }

    /** Begins a transaction. */
    long next()
    {
        return ++zxid;
    }

    /** Raises the zxid to at least this value, for when clients may have seen higher zxids than this tree has. */
    void advanceZxid(final long newZxid)
    {
        zxid = Math.max(zxid, newZxid);
    }

    long digest()
    {
        return digest + zxid;
    }

    long heapBytes()
    {
        return heap;
    }

    /** The number of nodes, excluding the initial ones. */
    long ownNodes()
    {
        return nodeCount - FIRST.size();
    }

    /** Returns null if there is no such node. */
    Znode get(final String path)
    {
        return nodes.get(TreePath.keyOf(path));
    }

    void save()
    {
        saved = new Saved(nodes.freeze(), owned.freeze(), digest, nodeCount, size, heap);
    }

    void rollBack()
    {
        nodes = saved.nodes;
        owned = saved.owned;
        digest = saved.digest;
        nodeCount = saved.nodeCount;
        size = saved.size;
        heap = saved.heap;
    }

    List<byte[]> takeChangedKeys()
    {
        final List<byte[]> taken = changedKeys;
        if (!taken.isEmpty())
        {
            changedKeys = new ArrayList<>();
        }
        return taken;
    }

    private void insert(final Znode node)
    {
        nodes.put(node);
        changedKeys.add(node.key());
        digest += node.digest();
        nodeCount++;
        size += node.size();
        heap += node.heapBytes();
        if (node.owner() != NodeOwner.NOBODY)
        {
            owned.put(new OwnedPath(OwnedPath.keyOf(node.owner(), node.path())));
        }
    }

    void add(final String path, final Znode node)
    {
        final Znode parent = get(TreePath.parentOf(path));
        replace(parent, parent.withNewChild(node.pzxid()));
        insert(node);
    }

    /** Adds a child without incrementing its parent's {@link Znode#creations}, which already counts it. */
    void addCounted(final String path, final Znode node)
    {
        final Znode parent = get(TreePath.parentOf(path));
        replace(parent, parent.withFirstChildren(parent.children() + 1));
        insert(node);
    }

    void replace(final Znode node, final Znode next)
    {
        nodes.put(next);
        changedKeys.add(next.key());
        digest += next.digest() - node.digest();
        size += next.size() - node.size();
        heap += next.heapBytes() - node.heapBytes();
    }

    /** Removes a node without children. */
    void remove(final String path, final Znode node)
    {
        final Znode parent = get(TreePath.parentOf(path));
        replace(parent, parent.withoutChild(zxid));
        drop(node);
    }

    private void drop(final Znode node)
    {
        nodes.remove(node.key());
        changedKeys.add(node.key());
        digest -= node.digest();
        nodeCount--;
        size -= node.size();
        heap -= node.heapBytes();
        if (node.owner() != NodeOwner.NOBODY)
        {
            owned.remove(OwnedPath.keyOf(node.owner(), node.path()));
        }
    }

    /** Returns null if there is no such node. */
    Znode find(final byte[] key)
    {
        return nodes.get(key);
    }

    /**
     * Updates a copy of the tree with a node received from a member. Either argument is null if the node does not exist
     * on that side. The parent is updated separately.
     */
    void copy(final Znode old, final Znode next)
    {
        if (old != null && next != null && old.owner() == next.owner())
        {
            replace(old, next);
            return;
        }
        if (old != null)
        {
            drop(old);
        }
        if (next != null)
        {
            insert(next);
        }
    }

    /** Visits nodes in order, from a key on. Stops and returns false if the visitor returns false. */
    boolean scan(final byte[] from, final Predicate<Znode> visitor)
    {
        return nodes.scan(from, null, visitor);
    }

    List<String> ownedBy(final long session)
    {
        return TreeView.ownedBy(owned, session);
    }

    /** Returns the paths of container and TTL nodes. */
    List<String> expirable()
    {
        final List<String> paths = new ArrayList<>();
        owned.scan(OwnedPath.keyOf(NodeOwner.CONTAINER, ""), null, path -> paths.add(path.path()));
        return paths;
    }

    TreeView freeze(final long step)
    {
        return new TreeView(nodes.freeze(), owned.freeze(), step, zxid, nodeCount, size);
    }

    /** Removes all nodes, so that a snapshot or a copy can be loaded. */
    void clear(final long newZxid)
    {
        nodes = new KeyTree<>();
        owned = new KeyTree<>();
        digest = 0;
        nodeCount = 0;
        size = 0;
        heap = 0;
        zxid = newZxid;
    }

    /** Adds a node of a snapshot. Its parent is loaded separately. */
    void load(final Znode node)
    {
        insert(node);
        changedKeys.clear();
    }
}
