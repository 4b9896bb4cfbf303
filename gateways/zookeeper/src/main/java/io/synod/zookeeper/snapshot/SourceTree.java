// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper.snapshot;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

import io.synod.tree.Acl;
import io.synod.tree.NodeOwner;
import io.synod.tree.Stat;
import io.synod.tree.TreeRequest.ForeignNode;

/**
 * A ZooKeeper server's tree, rebuilt from its files. Snapshots are fuzzy: they may include the effects of later
 * transactions. Those transactions are replayed anyway, and each sets its node to the state that it had right after
 * that transaction. So all nodes are correct once the last transaction has been replayed.
 */
final class SourceTree
{
    private static final String QUOTA = "/zookeeper/quota";
    private static final String QUOTA_LIMITS = "zookeeper_limits";

    /** A node, with the fields that ZooKeeper stores on disk. */
    static final class Node
    {
        private Node parent;
        private String name;
        private Map<String, Node> children = Map.of();
        byte[] data;
        /** Null if the ACL is not in the snapshot's table. */
        List<Acl> acl;
        long czxid;
        long mzxid;
        long pzxid;
        long ctime;
        long mtime;
        int version;
        int aversion;
        /** How many children were ever created, which is the suffix of the next sequential child. */
        int creations;
        long owner;
    }

    private final Map<Long, Set<Node>> owned = new HashMap<>();
    private final Set<Long> sessions = new HashSet<>();
    private Node root;
    private long zxid;

    long zxid()
    {
        return zxid;
    }

    void zxid(final long newZxid)
    {
        zxid = newZxid;
    }

    /** Returns null if there is no such node. */
    Node find(final String path)
    {
        Node node = root;
        int from = 1;
        while (node != null && from < path.length())
        {
            final int slash = path.indexOf('/', from);
            final int end = slash < 0 ? path.length() : slash;
            node = node.children.get(path.substring(from, end));
            from = end + 1;
        }
        return node;
    }

    private Node parentOf(final String path)
    {
        return find(path.substring(0, Math.max(0, path.lastIndexOf('/'))));
    }

    /**
     * Inserts a node without children, replacing any node at that path. There is one to replace only if the fuzzy
     * snapshot already includes the creation that is being replayed, or a later one. The root has the empty path.
     * Returns the parent, or null without inserting if the parent is missing.
     */
    Node put(final String path, final Node node)
    {
        if (path.isEmpty())
        {
            root = node;
            return node;
        }
        final Node parent = parentOf(path);
        if (parent == null)
        {
            return null;
        }
        node.parent = parent;
        node.name = path.substring(path.lastIndexOf('/') + 1);
        if (parent.children.isEmpty())
        {
            parent.children = new TreeMap<>();
        }
        disown(parent.children.put(node.name, node));
        if (isSession(node.owner))
        {
            owned.computeIfAbsent(node.owner, id -> new HashSet<>()).add(node);
        }
        return parent;
    }

    /**
     * Whether a node's owner is a session id, rather than a marker for a persistent, container or TTL node. Testing the
     * sign is not enough, because servers with ids of 128 or more create negative session ids.
     */
    private static boolean isSession(final long owner)
    {
        return owner != NodeOwner.NOBODY && owner != NodeOwner.CONTAINER && !NodeOwner.isTtl(owner);
    }

    private void disown(final Node node)
    {
        if (node != null && isSession(node.owner))
        {
            owned.getOrDefault(node.owner, new HashSet<>()).remove(node);
        }
    }

    private static Node removeChild(final Node parent, final String name)
    {
        return parent.children.isEmpty() ? null : parent.children.remove(name);
    }

    void remove(final String path, final long atZxid)
    {
        final Node parent = parentOf(path);
        if (parent != null)
        {
            disown(removeChild(parent, path.substring(path.lastIndexOf('/') + 1)));
            parent.pzxid = Math.max(parent.pzxid, atZxid);
        }
    }

    void openSession(final long session)
    {
        sessions.add(session);
    }

    void closeSession(final long session, final long atZxid)
    {
        sessions.remove(session);
        final Set<Node> nodes = owned.remove(session);
        if (nodes != null)
        {
            for (final Node node : nodes)
            {
                node.parent.children.remove(node.name, node);
                node.parent.pzxid = Math.max(node.parent.pzxid, atZxid);
            }
        }
    }

    /**
     * Removes what is not imported: ZooKeeper's quota and config nodes, and all ephemeral nodes. The removal of the
     * ephemeral nodes counts as one more transaction.
     */
    ImportOmissions removeOmitted()
    {
        zxid++;
        final List<String> ephemeral = new ArrayList<>();
        removeOmitted(root, "", ephemeral);
        final List<String> quotas = new ArrayList<>();
        final Node quota = find(QUOTA);
        if (quota != null)
        {
            quota.children.forEach((name, node) -> findQuotas(node, "/" + name, quotas));
        }
        final Node own = find("/zookeeper");
        if (own != null)
        {
            removeChild(own, "quota");
            removeChild(own, "config");
        }
        return new ImportOmissions(sessions.size(), ephemeral, quotas);
    }

    private void removeOmitted(final Node parent, final String path, final List<String> ephemeral)
    {
        for (final Iterator<Node> all = parent.children.values().iterator(); all.hasNext();)
        {
            final Node node = all.next();
            final String own = path + "/" + node.name;
            if (isSession(node.owner))
            {
                all.remove();
                parent.pzxid = zxid;
                ephemeral.add(own);
            }
            else
            {
                removeOmitted(node, own, ephemeral);
            }
        }
    }

    private static void findQuotas(final Node node, final String path, final List<String> quotas)
    {
        if (node.children.containsKey(QUOTA_LIMITS))
        {
            quotas.add(path);
        }
        node.children.forEach((name, child) -> findQuotas(child, path + "/" + name, quotas));
    }

    /** Visits parents before their children, always in the same order. */
    void forEach(final Consumer<ForeignNode> visitor)
    {
        visit(root, "", visitor);
    }

    private static void visit(final Node node, final String path, final Consumer<ForeignNode> visitor)
    {
        visitor.accept(new ForeignNode(path.isEmpty() ? "/" : path, node.data, node.acl, new Stat(node.czxid,
            node.mzxid, node.ctime, node.mtime, node.version, node.creations, node.aversion, node.owner, 0, 0,
            node.pzxid)));
        node.children.values().forEach(child -> visit(child, path + "/" + child.name, visitor));
    }
}
