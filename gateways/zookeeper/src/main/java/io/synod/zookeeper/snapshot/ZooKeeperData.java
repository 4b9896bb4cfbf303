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
 * The data of a stopped ZooKeeper, without its sessions and their ephemeral nodes.
 *
 * @param lastZxid the zxid of its last transaction.
 * @param endZxid a zxid above every zxid that its clients have seen, and at least as high as every node's zxids.
 * @param nodes the nodes in a deterministic order, with parents before their children.
 */
public record ZooKeeperData(long lastZxid, long endZxid, List<ForeignNode> nodes, ImportOmissions leftOut)
{
    /**
     * Reads the newest snapshot, and all transactions after it. The directories are the server's {@code dataDir} and
     * {@code dataLogDir}, which are the same unless {@code zoo.cfg} sets the latter. Harmless problems are reported to
     * {@code warnings}.
     *
     * @throws IOException if files are missing, damaged or in use by a server; the message says what to do.
     */
    public static ZooKeeperData read(final Path directory, final Path logDirectory, final Consumer<String> warnings)
        throws IOException
    {
        final SourceTree tree = new DataDirectory(directory, logDirectory, warnings).read();
        final long lastZxid = tree.zxid();
        final ImportOmissions leftOut = tree.removeOmitted();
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

    /** Returns a string that identifies this data, so that an import is resumed only with the same data. */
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
