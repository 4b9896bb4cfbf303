// SPDX-License-Identifier: Apache-2.0
package io.synod.tree;

import java.nio.charset.StandardCharsets;
import java.util.List;

import io.synod.annotation.Internal;
import io.synod.tree.TreeOp.Lifetime;

/**
 * Commands for a {@link TreeMachine}. Each begins with a kind byte and an {@link Origin}, by which the sender
 * recognizes the command's outcome when its {@link TreeFollower} receives it. Kinds and their fields never change,
 * because members replay old logs.
 */
@Internal
public final class TreeRequest
{
    /** A no-op that still counts as a step (an {@link Applied} update). Its response shows that a tree exists. */
    static final int HELLO = 1;
    static final int OPEN = 2;
    static final int ATTACH = 3;
    static final int TOUCH = 4;
    static final int CLOSE = 5;
    static final int CHANGE = 6;
    /** Is appended in place of a change for which the members have no heap. */
    static final int NO_SPACE = 7;
    /** A member reports its heap limit for the tree. */
    static final int LIMIT = 8;
    static final int IMPORT = 9;
    /** Like {@link #HELLO}, but also makes all members retain their steps for a minute, for copies of the tree. */
    static final int FOLLOW = 10;

    /** Publishes the member list for clients. */
    static final int MEMBERS = 11;
    /** Deletes emptied containers and expired TTL nodes now, ahead of the timer. */
    static final int SWEEP = 12;
    /** Is appended in place of a command that the sender's credentials do not allow. */
    static final int FORBIDDEN = 13;

    /** The node where clients look for the members. */
    public static final String MEMBERS_PATH = "/zookeeper/config";

    private static final int CREATE = 1;
    private static final int DELETE = 2;
    private static final int SET_DATA = 3;
    private static final int SET_ACL = 4;
    private static final int CHECK = 5;

    /** In the data of {@link #MEMBERS_PATH}, separates the member list from the zxid at which it was written. */
    static final String VERSION = "version=";

    /** The sender of a command, and the sender's number for it. */
    public record Origin(long sender, long number)
    {
    }

    /**
     * Operations that are applied atomically. All are refused if {@code attachment} no longer identifies the connection
     * that owns the session. In a multi (a ZooKeeper transaction), each operation has its own result.
     */
    public record Change(
        long session, long attachment, List<Identity> identities, boolean isMulti, List<TreeOp> ops)
    {
    }

    /**
     * One part of an import of an existing ZooKeeper tree. Nodes keep their stats. Parts are sent in order, and each is
     * applied atomically.
     *
     * @param source names the source tree. Parts from another source are refused until this import is complete.
     * @param zxid   greater than any zxid that clients of the source have seen.
     * @param from   the number of nodes in the preceding parts.
     * @param nodes  the nodes to import; each must come after its parent.
     */
    public record Import(String source, long zxid, int from, boolean isLast, List<ForeignNode> nodes)
    {
    }

    /**
     * A node to import. Its stat's {@code cversion} counts the children ever created, as in ZooKeeper's disk format.
     * The stat's child count and data length are ignored.
     */
    @SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
    public record ForeignNode(String path, byte[] data, List<Acl> acl, Stat stat)
    {
        private static ForeignNode read(final RecordReader in)
        {
            return new ForeignNode(in.readText(), in.readBytesOrNull(), in.readAcl(), in.readStat());
        }
    }

    private TreeRequest()
    {
    }

    private static RecordWriter begin(final int kind, final Origin origin)
    {
        return new RecordWriter().writeByte(kind).writeLong(origin.sender()).writeLong(origin.number());
    }

    public static byte[] hello(final Origin origin)
    {
        return begin(HELLO, origin).toBytes();
    }

    static byte[] follow()
    {
        return begin(FOLLOW, new Origin(0, 0)).toBytes();
    }

    /**
     * Opens a session. The members store {@code password} unchanged, and check it in {@link #attach}. Every reader of
     * the log can see these bytes, so a gateway passes only a hash of its client's real password.
     */
    public static byte[] open(final Origin origin, final byte[] password, final int timeoutMs)
    {
        return begin(OPEN, origin).writeBytes(password).writeInt(timeoutMs).toBytes();
    }

    /**
     * Resumes a session on another connection. Fails with {@link TreeError#SESSION_MOVED} if another connection has
     * resumed the session after the given step. A delayed request therefore cannot take the session from a newer
     * connection.
     */
    public static byte[] attach(
        final Origin origin, final long session, final byte[] password, final int timeoutMs, final long step)
    {
        return begin(ATTACH, origin).writeLong(session).writeBytes(password).writeInt(timeoutMs).writeLong(step)
            .toBytes();
    }

    /** Deletes emptied containers and expired TTL nodes. */
    public static byte[] sweep(final Origin origin)
    {
        return begin(SWEEP, origin).toBytes();
    }

    /** Resets the timeouts of these sessions. */
    public static byte[] touch(final Origin origin, final List<Long> sessions)
    {
        return begin(TOUCH, origin).writeList(sessions, RecordWriter::writeLong).toBytes();
    }

    /** Ends a session and deletes its ephemeral nodes. */
    public static byte[] close(final Origin origin, final long session, final long attachment)
    {
        return begin(CLOSE, origin).writeLong(session).writeLong(attachment).toBytes();
    }

    /**
     * Applies a change. The last field allows every {@code digest} identity that ZooKeeper accepts in ACLs, including
     * one with an empty user name. Commands in existing logs may lack that field.
     */
    public static byte[] change(final Origin origin, final Change change)
    {
        return begin(CHANGE, origin).writeLong(change.session).writeLong(change.attachment)
            .writeList(change.identities, RecordWriter::writeIdentity).writeBoolean(change.isMulti)
            .writeList(change.ops, TreeRequest::write).writeBoolean(true).toBytes();
    }

    /** Imports one part. The response reports the outcome, and the number of nodes imported from that source. */
    public static byte[] importNodes(final Origin origin, final Import part)
    {
        return begin(IMPORT, origin).writeText(part.source).writeLong(part.zxid).writeInt(part.from)
            .writeBoolean(part.isLast).writeList(part.nodes, (out, node) -> out.writeText(node.path)
                .writeBytes(node.data).writeAcl(node.acl).writeStat(node.stat)).toBytes();
    }

    /** Publishes the members at {@link #MEMBERS_PATH}. The list has one line per member; a version is appended. */
    public static byte[] members(final Origin origin, final String list)
    {
        return begin(MEMBERS, origin).writeText(list).toBytes();
    }

    /** Whether the published member list equals the given one. */
    public static boolean isShown(final String list, final TreeView view)
    {
        return new String(view.find(MEMBERS_PATH).data(), StandardCharsets.UTF_8).startsWith(list + VERSION);
    }

    static byte[] limit(final int memberId, final long bytes)
    {
        return begin(LIMIT, new Origin(0, 0)).writeInt(memberId).writeLong(bytes).toBytes();
    }

    /** Builds the {@link #FORBIDDEN} command that replaces {@code command}, with its origin if that can be read. */
    static byte[] forbidden(final RecordReader command)
    {
        try
        {
            command.readByte();
            return begin(FORBIDDEN, new Origin(command.readLong(), command.readLong())).toBytes();
        }
        catch (final MalformedRecordException ex)
        {
            return begin(FORBIDDEN, new Origin(0, 0)).toBytes();
        }
    }

    /**
     * Returns the replacement for a command when the heap limit is reached. Returns null if the command may run anyway,
     * or is malformed and will be refused for that reason.
     */
    static byte[] refusalOf(final RecordReader command)
    {
        try
        {
            final int kind = command.readByte();
            if (kind != CHANGE && kind != IMPORT)
            {
                return null;
            }
            final Origin origin = new Origin(command.readLong(), command.readLong());
            return kind == IMPORT || readChange(command).ops().stream().anyMatch(TreeRequest::grows) ?
                begin(NO_SPACE, origin).toBytes() : null;
        }
        catch (final MalformedRecordException ex)
        {
            return null;
        }
    }

    /**
     * Whether an operation may need more heap. Setting the ACL to {@link Acl#OPEN} (all rights for anyone) never
     * counts, because a client may need to do that before it may delete the node's children.
     */
    private static boolean grows(final TreeOp op)
    {
        return op instanceof TreeOp.Create ||
            op instanceof TreeOp.SetData set && set.data() != null && set.data().length > 0 ||
            op instanceof TreeOp.SetAcl list && !list.acl().equals(Acl.OPEN);
    }

    static Change readChange(final RecordReader in)
    {
        return new Change(in.readLong(), in.readLong(), in.readList(RecordReader::readIdentity), in.readBoolean(),
            in.readList(TreeRequest::readOp));
    }

    static Import readImport(final RecordReader in)
    {
        return new Import(
            in.readText(), in.readLong(), in.readInt(), in.readBoolean(), in.readList(ForeignNode::read));
    }

    /**
     * The response to every command: the tree's step and zxid, and a {@link TreeError} code for the whole command.
     * {@code number} is 0 except for an import, where it is the count of imported nodes or the refused node's index.
     */
    public record Position(long step, long zxid, int error, int number)
    {
        public static Position read(final byte[] answer)
        {
            final RecordReader in = RecordReader.of(answer);
            return new Position(in.readLong(), in.readLong(), in.readInt(), in.readInt());
        }
    }

    private static void write(final RecordWriter out, final TreeOp op)
    {
        if (op instanceof TreeOp.Create create)
        {
            out.writeByte(CREATE).writeText(create.path()).writeBytes(create.data()).writeAcl(create.acl())
                .writeByte(create.lifetime().ordinal()).writeBoolean(create.isSequential())
                .writeLong(create.ttlMs());
        }
        else if (op instanceof TreeOp.Delete delete)
        {
            out.writeByte(DELETE).writeText(delete.path()).writeInt(delete.version());
        }
        else if (op instanceof TreeOp.SetData set)
        {
            out.writeByte(SET_DATA).writeText(set.path()).writeBytes(set.data()).writeInt(set.version());
        }
        else if (op instanceof TreeOp.SetAcl set)
        {
            out.writeByte(SET_ACL).writeText(set.path()).writeAcl(set.acl()).writeInt(set.version());
        }
        else if (op instanceof TreeOp.Check check)
        {
            out.writeByte(CHECK).writeText(check.path()).writeInt(check.version());
        }
    }

    private static TreeOp readOp(final RecordReader in)
    {
        final int kind = in.readByte();
        final String path = in.readText();
        return switch (kind)
        {
            case CREATE -> new TreeOp.Create(
                path, in.readBytesOrNull(), in.readAcl(), lifetime(in.readByte()), in.readBoolean(), in.readLong());
            case DELETE -> new TreeOp.Delete(path, in.readInt());
            case SET_DATA -> new TreeOp.SetData(path, in.readBytesOrNull(), in.readInt());
            case SET_ACL -> new TreeOp.SetAcl(path, in.readAcl(), in.readInt());
            case CHECK -> new TreeOp.Check(path, in.readInt());
            default -> throw new MalformedRecordException("a change of kind " + kind + " is not known to this release");
        };
    }

    private static Lifetime lifetime(final int number)
    {
        final Lifetime[] all = Lifetime.values();
        if (number < 0 || number >= all.length)
        {
            throw new MalformedRecordException("a lifetime " + number + " is not known to this release");
        }
        return all[number];
    }
}
