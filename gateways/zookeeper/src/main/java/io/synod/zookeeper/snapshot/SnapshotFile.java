// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper.snapshot;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.Adler32;
import java.util.zip.CheckedInputStream;
import java.util.zip.GZIPInputStream;

import io.synod.tree.Acl;
import io.synod.tree.Identity;
import io.synod.zookeeper.snapshot.SourceTree.Node;

/**
 * Reads a ZooKeeper snapshot. Numbers are big-endian, and strings and byte arrays have a length prefix:
 *
 * <pre>
 *   "ZKSN", format, database id
 *   number of sessions, and for each its id and timeout
 *   number of ACLs, and for each its id, and its entries with their permissions, scheme and identity
 *   nodes, each after its parent: path, data, ACL id, stat; "/" is the end
 *   checksum of all preceding bytes, "/"
 *   since 3.6: zxid, version and digest of the tree; checksum of all preceding bytes, "/"
 *   since 3.9: zxid of the last transaction that the nodes may reflect; checksum of all preceding bytes, "/"
 * </pre>
 */
final class SnapshotFile
{
    private static final int MAGIC = 0x5a4b534e;
    private static final int FORMAT = 2;
    private static final int BUFFER_LENGTH = 1 << 16;
    /** The id of the ACL that allows everything to everyone. */
    private static final long OPEN = -1;
    private static final String END = "/";
    /** The lengths of the two optional trailers, each with its checksum. */
    private static final int DIGEST_LENGTH = 33;
    private static final int LAST_ZXID_LENGTH = 21;

    private final CheckedInputStream checked;
    private final DataInputStream in;
    private final Map<Long, List<Acl>> aclsById = new HashMap<>();

    private SnapshotFile(final InputStream from)
    {
        checked = new CheckedInputStream(from, new Adler32());
        in = new DataInputStream(checked);
    }

    /**
     * Reads a snapshot into {@code tree}. The snapshot is fuzzy: the server kept applying transactions while writing
     * it. Returns the zxid of the last transaction that it may include, or 0 if the file does not record that.
     *
     * @throws IOException if the file is damaged, or is not a snapshot.
     */
    static long read(final Path path, final SourceTree tree) throws IOException
    {
        try (InputStream from = open(path))
        {
            return new SnapshotFile(from).read(tree);
        }
        catch (final EOFException ex)
        {
            throw new IOException("it is truncated", ex);
        }
    }

    private static InputStream open(final Path path) throws IOException
    {
        final InputStream file = new BufferedInputStream(Files.newInputStream(path), BUFFER_LENGTH);
        try
        {
            final String name = path.getFileName().toString();
            return name.endsWith(".gz") ? new BufferedInputStream(new GZIPInputStream(file, BUFFER_LENGTH)) :
                name.endsWith(".snappy") ? new SnappyInput(file) : file;
        }
        catch (final IOException ex)
        {
            file.close();
            throw ex;
        }
    }

    private long read(final SourceTree tree) throws IOException
    {
        if (in.readInt() != MAGIC)
        {
            throw new IOException("it is not a ZooKeeper snapshot");
        }
        final int format = in.readInt();
        if (format != FORMAT)
        {
            throw new IOException("it has format " + format + ", and this release knows " + FORMAT);
        }
        in.readLong();
        for (int left = in.readInt(); left > 0; left--)
        {
            tree.openSession(in.readLong());
            in.readInt();
        }
        for (int left = in.readInt(); left > 0; left--)
        {
            aclsById.put(in.readLong(), readAcl());
        }
        for (String path = readText(); !path.equals(END); path = readText())
        {
            if (tree.put(path, readNode()) == null)
            {
                throw new IOException(path + " appears before its parent");
            }
        }
        checkChecksum();
        return readLastZxid();
    }

    private void checkChecksum() throws IOException
    {
        final long expected = checked.getChecksum().getValue();
        if (in.readLong() != expected || !readText().equals(END))
        {
            throw new IOException("its checksum does not match");
        }
    }

    private long readLastZxid() throws IOException
    {
        final byte[] rest = in.readNBytes(BUFFER_LENGTH);
        return rest.length < DIGEST_LENGTH + LAST_ZXID_LENGTH ? 0 : ByteBuffer.wrap(rest).getLong(DIGEST_LENGTH);
    }

    private byte[] readBytes() throws IOException
    {
        final int length = in.readInt();
        if (length == -1)
        {
            return null;
        }
        if (length < 0)
        {
            throw new IOException("it contains the invalid length " + length);
        }
        final byte[] bytes = in.readNBytes(length);
        if (bytes.length < length)
        {
            throw new EOFException();
        }
        return bytes;
    }

    private String readText() throws IOException
    {
        final byte[] bytes = readBytes();
        return bytes == null ? "" : new String(bytes, StandardCharsets.UTF_8);
    }

    private List<Acl> readAcl() throws IOException
    {
        final List<Acl> acl = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--)
        {
            acl.add(new Acl(in.readInt(), new Identity(readText(), readText())));
        }
        return List.copyOf(acl);
    }

    private Node readNode() throws IOException
    {
        final Node node = new Node();
        node.data = readBytes();
        final long aclId = in.readLong();
        // The ACL may be newer than the snapshot's ACL table. A later transaction then supplies it.
        node.acl = aclId == OPEN ? Acl.OPEN : aclsById.get(aclId);
        node.czxid = in.readLong();
        node.mzxid = in.readLong();
        node.ctime = in.readLong();
        node.mtime = in.readLong();
        node.version = in.readInt();
        node.creations = in.readInt();
        node.aversion = in.readInt();
        node.owner = in.readLong();
        node.pzxid = in.readLong();
        return node;
    }
}
