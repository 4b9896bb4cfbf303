// SPDX-License-Identifier: Apache-2.0
package io.synod.tree;

import io.synod.annotation.Internal;

/**
 * What clients are told of a node beside its data.
 *
 * @param czxid    of the transaction that created it.
 * @param mzxid    of the last one that set its data.
 * @param ctime    milliseconds since 1970, as {@code mtime}.
 * @param version  how many times its data was set.
 * @param cversion how many times children were created and deleted.
 * @param aversion how many times its access list was set.
 * @param owner    the session with which it ends; 0 if there is none. {@link NodeOwner} has other values.
 * @param pzxid    of the last transaction that created or deleted a child.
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
    /** What clients see: they know of sessions alone. */
    public Stat visible()
    {
        return owner >= 0 ? this : new Stat(
            czxid, mzxid, ctime, mtime, version, cversion, aversion, 0, dataLength, children, pzxid);
    }
}
