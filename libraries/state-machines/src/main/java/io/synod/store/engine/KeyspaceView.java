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
import io.synod.machines.oldformats.OldStoreSnapshot;

/**
 * A frozen view of a {@link Keyspace} at one revision, which writes itself as a snapshot. The layout is:
 * <pre>
 *   format, head, leases, the keys as of just before the oldest retained change, all retained changes
 * </pre>
 * The format is 5 if the store records the owners of leases, and otherwise 4, which has no field for them.
 */
public final class KeyspaceView implements ReplicatedStateMachine.Snapshot
{
    private static final int FORMAT = 4;
    private static final int OWNERS_FORMAT = 5;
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
        out.writeByte(head.hasOwners() ? OWNERS_FORMAT : FORMAT);
        out.writeLong(head.revision());
        out.writeLong(head.oldest());
        out.writeLong(head.mostHistoryBytes());
        out.writeLong(head.replicatedNs());
        out.writeLong(head.leaseNs());
        out.writeLong(head.firstRevision());
        out.writeInt(head.longestValue());
        write(out, users);
        out.writeInt(leases.size());
        for (final LeaseState lease : leases)
        {
            writeLease(out, lease);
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

    private void writeLease(final DataOutputStream out, final LeaseState lease) throws IOException
    {
        out.writeLong(lease.id());
        out.writeLong(lease.ttlNs());
        out.writeLong(lease.deadlineNs());
        out.writeBoolean(lease.isRenewable());
        if (head.hasOwners())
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
        final boolean isOld = OldStoreSnapshot.isOld(format);
        if (!isOld && format != FORMAT && format != OWNERS_FORMAT)
        {
            throw new IOException("the snapshot of the store has format " + format + ", and this release reads up to " +
                OWNERS_FORMAT + ": start a newer release");
        }
        readHeadAndLeases(keyspace, isOld ? new DataInputStream(OldStoreSnapshot.convertHead(format, in)) : in, format);
        readKeys(keyspace, in);
        keyspace.compact(keyspace.oldest());
    }

    private static void readHeadAndLeases(final Keyspace keyspace, final DataInputStream in, final int format)
        throws IOException
    {
        final boolean hasOwners = format == OWNERS_FORMAT;
        keyspace.clear(new Head(in.readLong(), in.readLong(), in.readLong(), in.readLong(), in.readLong(),
            in.readLong(), in.readInt(), hasOwners));
        final byte[] users = readBytes(in);
        require(users != null && (users.length == 0 || users.length >= Long.BYTES), "the users have no version");
        keyspace.restoreUsers(users);
        for (int left = in.readInt(); left > 0; left--)
        {
            final Lease lease = keyspace.leases().add(in.readLong(), in.readLong(), in.readLong(), in.readBoolean());
            final byte[] owner = hasOwners ? readBytes(in) : null;
            lease.owner(owner == null ? null : new String(owner, StandardCharsets.UTF_8));
        }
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
