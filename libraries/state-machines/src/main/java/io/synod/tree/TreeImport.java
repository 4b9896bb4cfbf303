// SPDX-License-Identifier: Apache-2.0
package io.synod.tree;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

import io.synod.tree.NodeChange.Kind;
import io.synod.tree.TreeRequest.ForeignNode;
import io.synod.tree.TreeRequest.Import;

/**
 * Imports a ZooKeeper tree with its stats. The import arrives in parts, and the tree must be empty before the first.
 * Until the last part, a marker node records the source and the number of nodes imported.
 */
final class TreeImport
{
    /** The marker node. Its data names the source, and its version counts the imported nodes. */
    static final String MARK = "/zookeeper/import";

    private static final List<Acl> MARK_ACL = List.of(new Acl(Acl.READ, Identity.ANYONE));
    /** The highest zxid that an import may have. It is low enough that later zxids never overflow. */
    private static final long MAX_ZXID = 1L << 62;

    /**
     * The result of importing a part. {@code error} is a {@link TreeError} code; after an error, no node of the part
     * was imported. {@code number} is normally the count of nodes imported so far. If a node was refused, it is instead
     * that node's index across all parts. For {@code NOT_EMPTY}, it is the count of existing nodes.
     */
    record Result(int error, int number, List<NodeChange> changes)
    {
        private static Result refused(final int error, final int number)
        {
            return new Result(error, number, List.of());
        }
    }

    private TreeImport()
    {
    }

    static Result add(final Import part, final Tree tree)
    {
        final Znode mark = tree.get(MARK);
        final int done = mark == null ? 0 : mark.version();
        final byte[] source = part.source().getBytes(StandardCharsets.UTF_8);
        if (mark == null && tree.ownNodes() > 0)
        {
            return Result.refused(TreeError.NOT_EMPTY, (int)Math.min(Integer.MAX_VALUE, tree.ownNodes()));
        }
        if (mark != null && !Arrays.equals(mark.data(), source))
        {
            return Result.refused(TreeError.OTHER_IMPORT, done);
        }
        if (part.from() != done)
        {
            return Result.refused(TreeError.BAD_VERSION, done);
        }
        if (part.zxid() < 0 || part.zxid() > MAX_ZXID)
        {
            return Result.refused(TreeError.BAD_ARGUMENTS, done);
        }
        tree.advanceZxid(part.zxid());
        tree.save();
        final List<NodeChange> changes = new ArrayList<>();
        for (final ForeignNode node : part.nodes())
        {
            final int error = add(node, part.zxid(), tree, changes);
            if (error != TreeError.OK)
            {
                tree.rollBack();
                return Result.refused(error, done + changes.size());
            }
        }
        mark(mark, part, source, tree);
        return new Result(TreeError.OK, done + part.nodes().size(), changes);
    }

    private static int add(
        final ForeignNode node, final long lastZxid, final Tree tree, final List<NodeChange> changes)
    {
        final String path = node.path();
        final Stat stat = node.stat();
        if (!TreePath.isValid(path) || NodeOwner.isSession(stat.owner()) ||
            Math.max(stat.czxid(), Math.max(stat.mzxid(), stat.pzxid())) > lastZxid)
        {
            return TreeError.BAD_ARGUMENTS;
        }
        final Znode old = tree.get(path);
        final byte[] key = TreePath.keyOf(path);
        final List<Acl> acl = Acl.shared(node.acl());
        if (old != null && Tree.isReserved(path))
        {
            // Keep the higher count of creations, so that this built-in node never reuses a sequential child's suffix.
            tree.replace(old, Znode.restored(key, node.data(), acl, stat, Math.max(old.creations(), stat.cversion()))
                .withFirstChildren(old.children()));
            changes.add(new NodeChange(Kind.DATA_CHANGED, path, tree.zxid(), acl, null));
            return TreeError.OK;
        }
        final Znode parent = old == null ? tree.get(TreePath.parentOf(path)) : null;
        if (parent == null)
        {
            return old == null ? TreeError.NO_NODE : TreeError.NODE_EXISTS;
        }
        tree.addCounted(path, Znode.restored(key, node.data(), acl, stat, stat.cversion()).withFirstChildren(0));
        changes.add(new NodeChange(Kind.CREATED, path, tree.zxid(), acl, parent.acl()));
        return TreeError.OK;
    }

    private static void mark(final Znode old, final Import part, final byte[] source, final Tree tree)
    {
        final int done = part.from() + part.nodes().size();
        final long zxid = tree.zxid();
        final Znode next = Znode.restored(TreePath.keyOf(MARK), source, MARK_ACL,
            new Stat(zxid, zxid, 0, 0, done, 0, 0, NodeOwner.NOBODY, source.length, 0, zxid), 0);
        if (old == null && !part.isLast())
        {
            tree.addCounted(MARK, next);
        }
        else if (old != null && part.isLast())
        {
            tree.remove(MARK, old);
        }
        else if (old != null)
        {
            tree.replace(old, next);
        }
    }
}
