// SPDX-License-Identifier: Apache-2.0
package io.synod.tree;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.synod.ReplicatedStateMachine.Snapshot;

/**
 * Writes and reads the snapshot of a {@link TreeMachine}, as a stream of length-prefixed records:
 * <pre>
 *   format, head, sessions, nodes in the order of their keys, an empty record
 * </pre>
 */
final class TreeSnapshot
{
    private static final int FORMAT = 1;

    /** The fields that belong to {@link TreeMachine} itself. */
    record Head(long step, boolean hasExpirable)
    {
    }

    private TreeSnapshot()
    {
    }

    static Snapshot take(final TreeView view, final Sessions sessions, final boolean hasExpirable)
    {
        final long replicatedNs = sessions.clock().replicatedNs();
        final long nowNs = sessions.clock().nowNs();
        final List<Session> all = List.copyOf(sessions.all());
        return to ->
        {
            final DataOutputStream out = new DataOutputStream(to);
            out.writeByte(FORMAT);
            out.writeLong(view.step());
            out.writeBoolean(hasExpirable);
            out.writeLong(view.zxid());
            out.writeLong(replicatedNs);
            out.writeLong(nowNs);
            out.writeInt(all.size());
            for (final Session session : all)
            {
                write(out, new RecordWriter().writeLong(session.id()).writeBytes(session.password())
                    .writeInt(session.timeoutMs()).writeLong(session.attachment()).writeLong(session.logSession())
                    .writeLong(session.deadlineNs()).writeBoolean(session.isLost()));
            }
            try
            {
                view.forEach(node -> write(out, new RecordWriter().writeBytes(node.key()).writeBytes(node.data())
                    .writeAcl(node.acl()).writeStat(node.stat()).writeInt(node.creations())));
            }
            catch (final UncheckedIOException ex)
            {
                throw ex.getCause();
            }
            out.writeInt(0);
            out.flush();
        };
    }

    private static void write(final DataOutputStream out, final RecordWriter record)
    {
        try
        {
            out.writeInt(record.length());
            out.write(record.array(), 0, record.length());
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    static Head read(final InputStream from, final Tree tree, final Sessions sessions) throws IOException
    {
        try
        {
            return readAll(new DataInputStream(from), tree, sessions);
        }
        catch (final MalformedRecordException ex)
        {
            throw new IOException("the snapshot of the tree is malformed: " + ex.getMessage(), ex);
        }
    }

    private static Head readAll(final DataInputStream in, final Tree tree, final Sessions sessions) throws IOException
    {
        final int format = in.readByte();
        if (format != FORMAT)
        {
            throw new IOException("a snapshot of the tree has format " + format + ", and this release knows " +
                FORMAT + ": start this member with the release that wrote it, or a later one");
        }
        final Head head = new Head(in.readLong(), in.readBoolean());
        final long zxid = in.readLong();
        sessions.clear();
        sessions.clock().restore(in.readLong(), in.readLong());
        for (int left = in.readInt(); left > 0; left--)
        {
            final RecordReader record = readRecord(in);
            sessions.put(new Session(record.readLong(), record.readBytesOrNull(), record.readInt(), record.readLong(),
                record.readLong(), record.readLong(), record.readBoolean()));
        }
        tree.clear(zxid);
        readNodes(in, tree);
        if (tree.get(TreePath.ROOT) == null)
        {
            throw new MalformedRecordException("there is no root node");
        }
        return head;
    }

    private static void readNodes(final DataInputStream in, final Tree tree) throws IOException
    {
        final Map<List<Acl>, List<Acl>> known = new HashMap<>();
        for (RecordReader record = readRecord(in); !record.isAtEnd(); record = readRecord(in))
        {
            final byte[] key = record.readBytesOrNull();
            if (key == null)
            {
                throw new MalformedRecordException("a node has no path");
            }
            final byte[] data = record.readBytesOrNull();
            final List<Acl> acl = known.computeIfAbsent(record.readAcl(), Acl::shared);
            tree.load(Znode.restored(key, data, acl, record.readStat(), record.readInt()));
        }
    }

    private static RecordReader readRecord(final DataInputStream in) throws IOException
    {
        final int length = in.readInt();
        // Allocates only for the bytes actually present, whatever the length claims.
        final byte[] record = in.readNBytes(Math.max(0, length));
        if (record.length != length)
        {
            throw new MalformedRecordException("a record claims " + length + " bytes and has " + record.length);
        }
        return RecordReader.of(record);
    }
}
