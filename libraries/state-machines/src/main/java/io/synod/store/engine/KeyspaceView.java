// SPDX-License-Identifier: Apache-2.0
package io.synod.store.engine;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

import io.synod.ReplicatedStateMachine;

/**
 * A frozen view of a {@link Keyspace} at one revision, which writes itself as a snapshot. The layout is:
 * <pre>
 *   format, head, leases, the keys as of just before the oldest retained change, all retained changes
 * </pre>
 * The lowest format that can represent the state is written, because older releases refuse newer formats. Format 2,
 * needed after a restore from a backup, adds the revision that the restore jumped to and each lease's renewable flag.
 * Format 3 adds the value length limit, once long values are allowed. Format 4 adds the gateways' user accounts, if
 * there are any. Format 5 adds lease owners, once they are recorded.
 */
public final class KeyspaceView implements ReplicatedStateMachine.Snapshot
{
    private static final int FIRST_FORMAT = 1;
    private static final int RESTORED_FORMAT = 2;
    private static final int LONG_VALUES_FORMAT = 3;
    private static final int USERS_FORMAT = 4;
    private static final int FORMAT = 5;
    private static final long FIRST_REVISION = 1;
    private static final int END = -1;

    /** The snapshot's header: the state other than keys, leases and users. */
    record Head(
        long revision,
        long oldest,
        long mostHistoryBytes,
        long replicatedNs,
        long leaseNs,
        long firstRevision,
        int longestValue,
        boolean hasOwners)
    {
        int format(final boolean hasUsers)
        {
            return hasOwners ? FORMAT : hasUsers ? USERS_FORMAT : longestValue > 0 ? LONG_VALUES_FORMAT :
                firstRevision == FIRST_REVISION ? FIRST_FORMAT : RESTORED_FORMAT;
        }
    }

    /** A lease without its keys. Each key records its lease. */
    record LeaseState(long id, long ttlNs, long deadlineNs, boolean isRenewable, String owner)
    {
        static LeaseState of(final Lease lease)
        {
            return new LeaseState(lease.id(), lease.ttlNs(), lease.deadlineNs, lease.isRenewable(), lease.owner());
        }
    }

    private final Head head;
    private final byte[] users;
    private final KeyTree<Version> tree;
    private final Changes changes;
    private final List<LeaseState> leases;
    private final Runnable onClose;
    private final AtomicBoolean isClosed = new AtomicBoolean();

    KeyspaceView(
        final Head head,
        final byte[] users,
        final KeyTree<Version> tree,
        final Changes changes,
        final List<LeaseState> leases,
        final Runnable onClose)
    {
        this.head = head;
        this.users = users;
        this.tree = tree;
        this.changes = changes;
        this.leases = leases;
        this.onClose = onClose;
    }

    /** Writes the whole state, and leaves the stream open. The same state gives the same bytes. */
    @Override
    public void writeTo(final OutputStream to) throws IOException
    {
        final DataOutputStream out = new DataOutputStream(to);
        final int format = head.format(users.length > 0);
        final boolean isRestored = format >= RESTORED_FORMAT;
        out.writeByte(format);
        out.writeLong(head.revision());
        out.writeLong(head.oldest());
        out.writeLong(head.mostHistoryBytes());
        out.writeLong(head.replicatedNs());
        out.writeLong(head.leaseNs());
        if (isRestored)
        {
            out.writeLong(head.firstRevision());
        }
        if (format >= LONG_VALUES_FORMAT)
        {
            out.writeInt(head.longestValue());
        }
        if (format >= USERS_FORMAT)
        {
            write(out, users);
        }
        out.writeInt(leases.size());
        for (final LeaseState lease : leases)
        {
            writeLease(out, lease, format);
        }
        try
        {
            final long first = changes.size() == 0 ? head.oldest() : changes.revision(0);
            tree.scan(new byte[0], null, newest -> writeOld(out, newest, first - 1));
        }
        catch (final UncheckedIOException ex)
        {
            throw ex.getCause();
        }
        out.writeInt(END);
        for (long i = 0; i < changes.size(); i++)
        {
            writeChange(out, changes.get(i));
        }
        out.writeInt(END);
        out.flush();
    }

    private static void writeLease(final DataOutputStream out, final LeaseState lease, final int format)
        throws IOException
    {
        out.writeLong(lease.id());
        out.writeLong(lease.ttlNs());
        out.writeLong(lease.deadlineNs());
        if (format >= RESTORED_FORMAT)
        {
            out.writeBoolean(lease.isRenewable());
        }
        if (format == FORMAT)
        {
            write(out, lease.owner() == null ? null : lease.owner().getBytes(StandardCharsets.UTF_8));
        }
    }

    private static boolean writeOld(final DataOutputStream out, final Version newest, final long revision)
    {
        final Version version = Keyspace.at(newest, revision);
        if (version != null && !version.isDeleted())
        {
            try
            {
                writeChange(out, version);
                out.writeLong(version.created());
                out.writeLong(version.number());
            }
            catch (final IOException ex)
            {
                throw new UncheckedIOException(ex);
            }
        }
        return true;
    }

    private static void writeChange(final DataOutputStream out, final Version version) throws IOException
    {
        write(out, version.key());
        write(out, version.value());
        out.writeLong(version.revision());
        out.writeInt(version.part());
        out.writeLong(version.lease());
    }

    /** Writes a length and the bytes, or -1 for null. */
    private static void write(final DataOutputStream out, final byte[] bytes) throws IOException
    {
        out.writeInt(bytes == null ? END : bytes.length);
        if (bytes != null)
        {
            out.write(bytes);
        }
    }

    /**
     * Replaces the state of a keyspace with a snapshot.
     *
     * @throws IOException if the snapshot cannot be read, or was written by a newer release.
     */
    public static void read(final Keyspace keyspace, final InputStream from) throws IOException
    {
        final DataInputStream in = new DataInputStream(from);
        final int format = in.readByte();
        if (format < FIRST_FORMAT || format > FORMAT)
        {
            throw new IOException("the snapshot of the store has format " + format + ", and this release reads up to " +
                FORMAT + ": start a newer release");
        }
        final boolean isRestored = format >= RESTORED_FORMAT;
        keyspace.clear(new Head(in.readLong(), in.readLong(), in.readLong(), in.readLong(), in.readLong(),
            isRestored ? in.readLong() : FIRST_REVISION, format >= LONG_VALUES_FORMAT ? in.readInt() : 0,
            format == FORMAT));
        final byte[] users = format >= USERS_FORMAT ? readBytes(in) : new byte[0];
        require(users != null && (users.length == 0 || users.length >= Long.BYTES), "the users have no version");
        keyspace.restoreUsers(users);
        for (int left = in.readInt(); left > 0; left--)
        {
            final Lease lease = keyspace.leases().add(
                in.readLong(), in.readLong(), in.readLong(), !isRestored || in.readBoolean());
            final byte[] owner = format == FORMAT ? readBytes(in) : null;
            lease.owner(owner == null ? null : new String(owner, StandardCharsets.UTF_8));
        }
        readKeys(keyspace, in);
        keyspace.compact(keyspace.oldest());
    }

    private static void readKeys(final Keyspace keyspace, final DataInputStream in) throws IOException
    {
        for (byte[] key = readBytes(in); key != null; key = readBytes(in))
        {
            final byte[] value = readBytes(in);
            require(value != null, "a key has no value");
            final long revision = in.readLong();
            final int part = in.readInt();
            final long lease = in.readLong();
            keyspace.restoreOld(new Version(key, value, revision, part, in.readLong(), in.readLong(), lease));
        }
        long last = FIRST_REVISION;
        for (byte[] key = readBytes(in); key != null; key = readBytes(in))
        {
            final byte[] value = readBytes(in);
            final long revision = in.readLong();
            require(revision >= last && revision <= keyspace.revision(), "the changes are out of order");
            keyspace.restoreChange(key, value, revision, in.readInt(), in.readLong());
            last = revision;
        }
    }

    private static void require(final boolean condition, final String otherwise) throws IOException
    {
        if (!condition)
        {
            throw new IOException("the snapshot of the store is malformed: " + otherwise);
        }
    }

    /** Reads a length and the bytes. Returns null if the length is -1. */
    private static byte[] readBytes(final DataInputStream in) throws IOException
    {
        final int length = in.readInt();
        if (length == END)
        {
            return null;
        }
        require(length >= 0, "a length is negative");
        final byte[] bytes = in.readNBytes(length);
        if (bytes.length < length)
        {
            throw new IOException("the snapshot of the store ends in the middle of a key or value");
        }
        return bytes;
    }

    @Override
    public void close()
    {
        if (isClosed.compareAndSet(false, true))
        {
            onClose.run();
        }
    }
}
