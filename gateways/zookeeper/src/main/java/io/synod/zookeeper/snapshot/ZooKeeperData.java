// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper.snapshot;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.zip.CRC32C;

import io.synod.tree.TreeRequest.ForeignNode;

/**
 * What a ZooKeeper that has stopped leaves to its successor: all that does not end with its sessions.
 *
 * @param lastZxid of the last transaction that it did.
 * @param endZxid  greater than any that its clients know, and not less than that of any node.
 * @param nodes    each behind its parent, always in the same order.
 */
public record ZooKeeperData(long lastZxid, long endZxid, List<ForeignNode> nodes, LeftOut leftOut)
{
    /**
     * Reads the newest snapshot, and all transactions behind it. The directories are the server's {@code dataDir} and
     * its {@code dataLogDir}, which is the same unless {@code zoo.cfg} has one. Problems that do no harm go to
     * {@code notes}.
     *
     * @throws IOException if something is missing or damaged, or a server uses the files; it says what to do.
     */
    public static ZooKeeperData read(final Path directory, final Path logDirectory, final Consumer<String> notes)
        throws IOException
    {
        final SourceTree tree = new DataDirectory(directory, logDirectory, notes).read();
        final long lastZxid = tree.zxid();
        final LeftOut leftOut = tree.leaveOut();
        final List<ForeignNode> nodes = new ArrayList<>();
        tree.forEach(nodes::add);
        for (final ForeignNode node : nodes)
        {
            if (node.acl() == null)
            {
                throw new IOException(
                    node.path() + " refers to an ACL that is missing: use another server's data");
            }
        }
        return new ZooKeeperData(lastZxid, tree.zxid(), nodes, leftOut);
    }

    /** Tells this data from all other. */
    public String name()
    {
        final CRC32C checksum = new CRC32C();
        for (final ForeignNode node : nodes)
        {
            checksum.update(node.path().getBytes(StandardCharsets.UTF_8));
            checksum.update(node.data() == null ? new byte[0] : node.data());
        }
        return "ZooKeeper's data at zxid 0x" + Long.toHexString(lastZxid) + ", " + nodes.size() +
            " nodes, checksum " + Long.toHexString(checksum.getValue());
    }
}
