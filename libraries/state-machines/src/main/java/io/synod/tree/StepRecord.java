// SPDX-License-Identifier: Apache-2.0
package io.synod.tree;

import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

import io.synod.tree.Applied.SessionState;
import io.synod.tree.NodeChange.Kind;
import io.synod.tree.TreeRequest.Origin;

/** Encodes a step (an {@link Applied} update) for copies of the tree: the changed nodes and the watch events. */
final class StepRecord
{
    private StepRecord()
    {
    }

    /** Encodes a step, given the tree before it. {@code keys} must cover every node that the step has changed. */
    static byte[] of(final Applied step, final TreeView before, final List<byte[]> keys)
    {
        final RecordWriter out = new RecordWriter().writeLong(step.view().zxid());
        final Set<byte[]> once = new TreeSet<>(Arrays::compareUnsigned);
        once.addAll(keys);
        once.forEach(key -> writeNode(out, key, before.find(key), step.view().find(key)));
        out.writeBoolean(false).writeBoolean(step.origin() != null);
        if (step.origin() != null)
        {
            out.writeLong(step.origin().sender()).writeLong(step.origin().number());
        }
        out.writeInt(step.error()).writeList(step.results(), StepRecord::write)
            .writeList(step.changes(), StepRecord::write).writeBoolean(step.session() != null);
        if (step.session() != null)
        {
            out.writeLong(step.session().id()).writeInt(step.session().timeoutMs())
                .writeLong(step.session().attachment());
        }
        return out.toBytes();
    }

    /**
     * Writes a node if it has changed. Omits its data if that is unchanged, because otherwise each new child would
     * resend all of its parent's data.
     */
    private static void writeNode(final RecordWriter out, final byte[] key, final Znode old, final Znode node)
    {
        if (old == node)
        {
            return;
        }
        out.writeBoolean(true).writeBytes(key).writeBoolean(node != null);
        if (node != null)
        {
            final boolean hasData = old == null || !node.hasDataOf(old);
            out.writeStat(node.stat()).writeInt(node.creations()).writeAcl(node.acl()).writeBoolean(hasData);
            if (hasData)
            {
                out.writeBytes(node.data());
            }
        }
    }

    private static void write(final RecordWriter out, final OpResult result)
    {
        out.writeInt(result.error()).writeText(result.path()).writeBoolean(result.stat() != null);
        if (result.stat() != null)
        {
            out.writeStat(result.stat());
        }
    }

    private static void write(final RecordWriter out, final NodeChange change)
    {
        out.writeByte(change.kind().ordinal()).writeText(change.path()).writeLong(change.zxid())
            .writeAcl(change.acl()).writeBoolean(change.parentAcl() != null);
        if (change.parentAcl() != null)
        {
            out.writeAcl(change.parentAcl());
        }
    }

    /** Applies a step's node changes to a copy, which may still be incomplete. */
    static void readNodes(final RecordReader in, final Tree tree)
    {
        tree.advanceZxid(in.readLong());
        while (in.readBoolean())
        {
            final byte[] key = in.readBytesOrNull();
            final Znode old = tree.find(key);
            tree.copy(old, in.readBoolean() ? readNode(in, key, old) : null);
        }
    }

    /**
     * Reads a changed node. Returns null if its data was omitted and the copy does not have the node yet; the full node
     * arrives later.
     */
    private static Znode readNode(final RecordReader in, final byte[] key, final Znode old)
    {
        final Stat stat = in.readStat();
        final int creations = in.readInt();
        final List<Acl> acl = Acl.shared(in.readAcl());
        return in.readBoolean() ? Znode.restored(key, in.readBytesOrNull(), acl, stat, creations) :
            old == null ? null : old.withAllButData(acl, stat, creations);
    }

    /** Reads the fields that follow the nodes. */
    static Applied readRest(final RecordReader in, final TreeView view)
    {
        return new Applied(view, in.readBoolean() ? new Origin(in.readLong(), in.readLong()) : null, in.readInt(),
            in.readList(StepRecord::readResult), in.readList(StepRecord::readChange),
            in.readBoolean() ? new SessionState(in.readLong(), in.readInt(), in.readLong()) : null);
    }

    private static OpResult readResult(final RecordReader in)
    {
        final int error = in.readInt();
        final String path = in.readText();
        return new OpResult(error, path.isEmpty() ? null : path, in.readBoolean() ? in.readStat() : null);
    }

    private static NodeChange readChange(final RecordReader in)
    {
        return new NodeChange(Kind.values()[in.readByte()], in.readText(), in.readLong(), Acl.shared(in.readAcl()),
            in.readBoolean() ? Acl.shared(in.readAcl()) : null);
    }
}
