// SPDX-License-Identifier: Apache-2.0
package io.synod.tree;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

import io.synod.annotation.Internal;
import io.synod.store.engine.KeyTree;

/**
 * An immutable view of the tree. Any thread may read it.
 *
 * @param step how many steps (updates) the {@link TreeMachine} had made; the same on all members.
 * @param zxid the id of the last transaction.
 * @param size approximate bytes of all paths and data.
 */
@Internal
public record TreeView(
    KeyTree<Znode> nodes, KeyTree<OwnedPath> owned, long step, long zxid, long nodeCount, long size)
{
    /** Returns null if the node does not exist or the path is invalid. */
    public Znode find(final String path)
    {
        return TreePath.isValid(path) ? nodes.find(TreePath.keyOf(path)) : null;
    }

    /** Whether an import has begun and is not complete. */
    public boolean isImporting()
    {
        return find(TreeImport.MARK) != null;
    }

    Znode find(final byte[] key)
    {
        return nodes.find(key);
    }

    /** Visits all nodes in key order. */
    void forEach(final Consumer<Znode> visitor)
    {
        nodes.scan(new byte[0], null, node ->
        {
            visitor.accept(node);
            return true;
        });
    }

    /** Returns the names of the children, sorted. */
    public List<String> children(final String path)
    {
        final List<String> names = new ArrayList<>();
        nodes.scan(TreePath.firstChildOf(path), TreePath.childLimitOf(path),
            child -> names.add(TreePath.nameOf(child.key())));
        return names;
    }

    public int countBelow(final String path)
    {
        if (path.equals(TreePath.ROOT))
        {
            return (int)(nodeCount - 1);
        }
        final int[] count = new int[1];
        nodes.scan(TreePath.firstChildOf(path), TreePath.childLimitOf(path), child -> ++count[0] > 0);
        nodes.scan(TreePath.firstBelowChildrenOf(path), TreePath.limitBelowChildrenOf(path),
            child -> ++count[0] > 0);
        return count[0];
    }

    /** Returns the paths of a session's ephemeral nodes. */
    public List<String> ownedBy(final long session)
    {
        return ownedBy(owned, session);
    }

    /** Returns the paths of all ephemeral nodes, by session. */
    public Map<Long, List<String>> ephemerals()
    {
        final Map<Long, List<String>> bySession = new LinkedHashMap<>();
        owned.scan(OwnedPath.keyOf(1, ""), OwnedPath.keyOf(NodeOwner.CONTAINER, ""),
            path -> bySession.computeIfAbsent(path.owner(), session -> new ArrayList<>()).add(path.path()));
        return bySession;
    }

    public int ephemeralCount()
    {
        final int[] count = new int[1];
        owned.scan(OwnedPath.keyOf(1, ""), OwnedPath.keyOf(NodeOwner.CONTAINER, ""), path -> ++count[0] > 0);
        return count[0];
    }

    /** Whether {@link TreeRequest#sweep} would delete a node at this time, in milliseconds since 1970. */
    public boolean hasExpiredNodes(final long timeMs)
    {
        return !owned.scan(OwnedPath.keyOf(NodeOwner.CONTAINER, ""), null,
            path -> !find(path.path()).isExpired(timeMs));
    }

    /**
     * Whether a caller with these identities may read every existing node along the path, from the root down. If so,
     * the path reveals no name that ACLs hide from the caller.
     */
    public boolean isVisible(final String path, final List<Identity> caller)
    {
        Znode node = find(TreePath.ROOT);
        int end = 0;
        while (node != null && AccessRules.allows(node.acl(), Acl.READ, caller))
        {
            if (end >= path.length())
            {
                return true;
            }
            final int slash = path.indexOf('/', end + 1);
            end = slash < 0 ? path.length() : slash;
            node = find(path.substring(0, end));
        }
        return node == null;
    }

    static List<String> ownedBy(final KeyTree<OwnedPath> owned, final long session)
    {
        final List<String> paths = new ArrayList<>();
        owned.scan(OwnedPath.keyOf(session, ""), OwnedPath.keyOf(session + 1, ""), path -> paths.add(path.path()));
        return paths;
    }
}
