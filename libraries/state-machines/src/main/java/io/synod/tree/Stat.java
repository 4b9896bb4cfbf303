// SPDX-License-Identifier: Apache-2.0
package io.synod.tree;

import io.synod.annotation.Internal;

/**
 * A node's metadata, as in ZooKeeper.
 *
 * @param czxid    the transaction that created the node.
 * @param mzxid    the last transaction that set its data.
 * @param ctime    the creation time. It is in milliseconds since 1970, as is the modification time {@code mtime}.
 * @param version  how many times its data was set.
 * @param cversion how many times children were created or deleted.
 * @param aversion how many times its ACL was set.
 * @param owner    the session that owns an ephemeral node; 0 if none. {@link NodeOwner} defines other values.
 * @param pzxid    the last transaction that created or deleted a child.
 */
@Internal
public record Stat(
    long czxid,
    long mzxid,
    long ctime,
    long mtime,
    int version,
    int cversion,
    int aversion,
    long owner,
    int dataLength,
    int children,
    long pzxid)
{
    /** Returns the stat as clients see it: an owner that is not a session id becomes 0. */
    public Stat visible()
    {
        return owner >= 0 ? this : new Stat(
            czxid, mzxid, ctime, mtime, version, cversion, aversion, 0, dataLength, children, pzxid);
    }
}
