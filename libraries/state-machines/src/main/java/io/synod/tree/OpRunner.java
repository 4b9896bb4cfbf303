// SPDX-License-Identifier: Apache-2.0
package io.synod.tree;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

import io.synod.tree.NodeChange.Kind;
import io.synod.tree.TreeOp.Lifetime;

import static io.synod.tree.TreeRefusal.refuseIf;

/** Applies operations to the tree atomically. */
final class OpRunner
{
    /**
     * The sender and time of a command. {@code allowsAnyDigest} relaxes the syntax check of {@code digest} identities
     * in ACLs; see {@link TreeRequest#change}.
     */
    record Caller(long session, List<Identity> identities, long timeMs, boolean allowsAnyDigest)
    {
    }

    private final Tree tree;
    private List<NodeChange> changes = new ArrayList<>();
    /** The remaining heap budget for ACLs in the current command. */
    private long aclBytesLeft;

    OpRunner(final Tree tree)
    {
        this.tree = tree;
    }

    /** Returns the changes since the last call. */
    List<NodeChange> takeChanges()
    {
        final List<NodeChange> taken = changes;
        changes = new ArrayList<>();
        return taken;
    }

    /** Adds changes that were made elsewhere, so that watchers receive them too. */
    void addChanges(final List<NodeChange> others)
    {
        changes.addAll(others);
    }

    OpResult run(final TreeOp op, final Caller caller)
    {
        try
        {
            return apply(op, caller);
        }
        catch (final TreeRefusal ex)
        {
            return OpResult.refused(ex.error);
        }
    }

    /** Runs all operations, or rolls all of them back if one fails. Returns one result per operation. */
    List<OpResult> runAll(final List<TreeOp> ops, final Caller caller)
    {
        tree.save();
        aclBytesLeft = AccessRules.MAX_HEAP_BYTES;
        final List<OpResult> results = new ArrayList<>(ops.size());
        for (final TreeOp op : ops)
        {
            final OpResult result = run(op, caller);
            if (result.error() != TreeError.OK)
            {
                tree.rollBack();
                changes.clear();
                return failed(ops.size(), results.size(), result);
            }
            results.add(result);
        }
        return results;
    }

    private static List<OpResult> failed(final int count, final int failedAt, final OpResult failure)
    {
        final List<OpResult> results = new ArrayList<>(count);
        for (int i = 0; i < count; i++)
        {
            results.add(i == failedAt ? failure :
                OpResult.refused(i < failedAt ? TreeError.OK : TreeError.RUNTIME_INCONSISTENCY));
        }
        return results;
    }

    private OpResult apply(final TreeOp op, final Caller caller)
    {
        if (op instanceof TreeOp.Create create)
        {
            return create(create, caller);
        }
        if (op instanceof TreeOp.Delete delete)
        {
            return delete(delete, caller);
        }
        refuseIf(!TreePath.isValid(op.path()), TreeError.BAD_ARGUMENTS);
        if (op instanceof TreeOp.SetData set)
        {
            final Znode node = nodeFor(set.path(), Acl.WRITE, caller);
            checkVersion(node.version(), set.version());
            final Znode next = node.withData(set.data(), tree.zxid(), caller.timeMs());
            tree.replace(node, next);
            changes.add(new NodeChange(Kind.DATA_CHANGED, set.path(), tree.zxid(), next.acl(), null));
            return new OpResult(TreeError.OK, set.path(), next.stat());
        }
        if (op instanceof TreeOp.SetAcl set)
        {
            final List<Acl> acl = resolve(set.acl(), caller);
            final Znode node = nodeFor(set.path(), Acl.ADMIN, caller);
            checkVersion(node.aversion(), set.version());
            final Znode next = node.withAcl(acl);
            tree.replace(node, next);
            return new OpResult(TreeError.OK, set.path(), next.stat());
        }
        final TreeOp.Check check = (TreeOp.Check)op;
        checkVersion(nodeFor(check.path(), Acl.READ, caller).version(), check.version());
        return new OpResult(TreeError.OK, check.path(), null);
    }

    private List<Acl> resolve(final List<Acl> wanted, final Caller caller)
    {
        final List<Acl> acl = AccessRules.resolve(wanted, caller.identities(), aclBytesLeft, caller.allowsAnyDigest());
        aclBytesLeft -= Acl.heapBytesOf(acl);
        return acl;
    }

    private Znode nodeFor(final String path, final int permission, final Caller caller)
    {
        final Znode node = tree.get(path);
        refuseIf(node == null, TreeError.NO_NODE);
        refuseIf(!AccessRules.allows(node.acl(), permission, caller.identities()), TreeError.NO_AUTH);
        return node;
    }

    private static void checkVersion(final int version, final int wanted)
    {
        refuseIf(wanted != TreeOp.ANY_VERSION && wanted != version, TreeError.BAD_VERSION);
    }

    private OpResult create(final TreeOp.Create create, final Caller caller)
    {
        final String wanted = create.path();
        refuseIf(wanted.lastIndexOf('/') < 0 || wanted.indexOf('\0') >= 0, TreeError.BAD_ARGUMENTS);
        final long owner = ownerOf(create, caller);
        final List<Acl> acl = resolve(create.acl(), caller);
        final String parentPath = TreePath.parentOf(wanted);
        refuseIf(!TreePath.isValid(parentPath), TreeError.NO_NODE);
        final Znode parent = nodeFor(parentPath, Acl.CREATE, caller);
        final String path = !create.isSequential() ? wanted :
            wanted + String.format(Locale.ROOT, "%010d", parent.creations());
        refuseIf(!TreePath.isValid(path), TreeError.BAD_ARGUMENTS);
        refuseIf(tree.get(path) != null, TreeError.NODE_EXISTS);
        refuseIf(NodeOwner.isSession(parent.owner()), TreeError.NO_CHILDREN_FOR_EPHEMERALS);
        final Znode node =
            Znode.of(TreePath.keyOf(path), create.data(), acl, owner, tree.zxid(), caller.timeMs());
        tree.add(path, node);
        changes.add(new NodeChange(Kind.CREATED, path, tree.zxid(), acl, parent.acl()));
        return new OpResult(TreeError.OK, path, node.stat());
    }

    private static long ownerOf(final TreeOp.Create create, final Caller caller)
    {
        final boolean isTtlValid = create.ttlMs() > 0 && create.ttlMs() <= NodeOwner.MAX_TTL;
        refuseIf(create.lifetime() == Lifetime.TTL && !isTtlValid, TreeError.BAD_ARGUMENTS);
        return switch (create.lifetime())
        {
            case PERSISTENT -> NodeOwner.NOBODY;
            case EPHEMERAL -> caller.session();
            case CONTAINER -> NodeOwner.CONTAINER;
            case TTL -> NodeOwner.ofTtl(create.ttlMs());
        };
    }

    private OpResult delete(final TreeOp.Delete delete, final Caller caller)
    {
        final String path = delete.path();
        refuseIf(path.lastIndexOf('/') < 0 || path.indexOf('\0') >= 0, TreeError.BAD_ARGUMENTS);
        refuseIf(Tree.isReserved(path), TreeError.BAD_ARGUMENTS);
        final String parentPath = TreePath.parentOf(path);
        refuseIf(!TreePath.isValid(parentPath), TreeError.NO_NODE);
        nodeFor(parentPath, Acl.DELETE, caller);
        final Znode node = TreePath.isValid(path) ? tree.get(path) : null;
        refuseIf(node == null, TreeError.NO_NODE);
        checkVersion(node.version(), delete.version());
        refuseIf(node.children() > 0, TreeError.NOT_EMPTY);
        remove(path, node);
        return new OpResult(TreeError.OK, path, null);
    }

    /** Deletes a node. The caller has checked the permission, and that the node has no children. */
    void remove(final String path, final Znode node)
    {
        tree.remove(path, node);
        changes.add(new NodeChange(Kind.DELETED, path, tree.zxid(), node.acl(),
            tree.get(TreePath.parentOf(path)).acl()));
    }
}
