// SPDX-License-Identifier: Apache-2.0
package io.synod.tree;

import java.util.List;
import java.util.zip.CRC32C;

import io.synod.annotation.Internal;
import io.synod.store.engine.KeyTree;

/** An immutable node of the tree. Each change creates a new instance. */
@Internal
public final class Znode implements KeyTree.Item
{
    /** Approximate heap bytes of a node, excluding its path, data and ACL. */
    private static final int OVERHEAD = 250;
    /** Arrays of this size or more take a whole G1 region, which is 1 MiB unless the heap has gigabytes. */
    private static final int HUMONGOUS = (1 << 19) - 16;
    private static final int REGION = 1 << 20;

    private final byte[] key;
    private final long czxid;
    private final long ctime;
    private final long owner;
    // The fields below are assigned only while a new instance is being built, before it is published.
    private byte[] data;
    private int checksum;
    private List<Acl> acl;
    private long mzxid;
    private long mtime;
    private long pzxid;
    private int version;
    private int creations;
    private int aversion;
    private int children;

    private Znode(final byte[] key, final long czxid, final long ctime, final long owner)
    {
        this.key = key;
        this.czxid = czxid;
        this.ctime = ctime;
        this.owner = owner;
    }

    static Znode of(
        final byte[] key, final byte[] data, final List<Acl> acl, final long owner, final long zxid, final long timeMs)
    {
        final Znode node = new Znode(key, zxid, timeMs, owner);
        node.data(data);
        node.acl = acl;
        node.mzxid = zxid;
        node.mtime = timeMs;
        node.pzxid = zxid;
        return node;
    }

    private void data(final byte[] newData)
    {
        final CRC32C crc = new CRC32C();
        crc.update(key);
        if (newData != null)
        {
            crc.update(newData);
        }
        data = newData;
        checksum = (int)crc.getValue() + (newData == null ? 1 : 0);
    }

    private Znode copy()
    {
        final Znode copy = new Znode(key, czxid, ctime, owner);
        copy.data = data;
        copy.checksum = checksum;
        copy.acl = acl;
        copy.mzxid = mzxid;
        copy.mtime = mtime;
        copy.pzxid = pzxid;
        copy.version = version;
        copy.creations = creations;
        copy.aversion = aversion;
        copy.children = children;
        return copy;
    }

    Znode withData(final byte[] newData, final long zxid, final long timeMs)
    {
        final Znode next = copy();
        next.data(newData);
        next.mzxid = zxid;
        next.mtime = timeMs;
        next.version = following(version);
        return next;
    }

    Znode withAcl(final List<Acl> newAcl)
    {
        final Znode next = copy();
        next.acl = newAcl;
        next.aversion = following(aversion);
        return next;
    }

    /** Returns the next version number. It skips -1, which means "any version" in requests. */
    private static int following(final int version)
    {
        return version == -2 ? 0 : version + 1;
    }

    Znode withNewChild(final long zxid)
    {
        final Znode next = copy();
        next.pzxid = zxid;
        next.creations++;
        next.children++;
        return next;
    }

    /** Returns a copy with this child count and the same {@link #creations}, for built-in and imported nodes. */
    Znode withFirstChildren(final int count)
    {
        final Znode next = copy();
        next.children = count;
        return next;
    }

    Znode withoutChild(final long zxid)
    {
        final Znode next = copy();
        next.pzxid = zxid;
        next.children--;
        return next;
    }

    /** Whether one node was derived from the other without a change of data. */
    boolean hasDataOf(final Znode other)
    {
        return data == other.data && czxid == other.czxid && ctime == other.ctime && owner == other.owner;
    }

    Znode withAllButData(final List<Acl> newAcl, final Stat stat, final int newCreations)
    {
        final Znode next = copy();
        next.acl = newAcl;
        next.stat(stat, newCreations);
        return next;
    }

    private void stat(final Stat stat, final int newCreations)
    {
        mzxid = stat.mzxid();
        mtime = stat.mtime();
        pzxid = stat.pzxid();
        version = stat.version();
        creations = newCreations;
        aversion = stat.aversion();
        children = stat.children();
    }

    static Znode restored(
        final byte[] key, final byte[] data, final List<Acl> acl, final Stat stat, final int creations)
    {
        final Znode node = new Znode(key, stat.czxid(), stat.ctime(), stat.owner());
        node.data(data);
        node.acl = acl;
        node.stat(stat, creations);
        return node;
    }

    @Override
    public byte[] key()
    {
        return key;
    }

    public String path()
    {
        return TreePath.of(key);
    }

    /** Returns the data, which may be null. Do not modify the array. */
    public byte[] data()
    {
        return data;
    }

    public List<Acl> acl()
    {
        return acl;
    }

    public long mzxid()
    {
        return mzxid;
    }

    public long pzxid()
    {
        return pzxid;
    }

    public int children()
    {
        return children;
    }

    long owner()
    {
        return owner;
    }

    int version()
    {
        return version;
    }

    int aversion()
    {
        return aversion;
    }

    /** How many children were ever created, which is also the suffix of the next sequential child. */
    int creations()
    {
        return creations;
    }

    /**
     * Whether this container or TTL node is due for deletion. It must have no children. In addition, a container must
     * once have had a child, and a TTL node must have outlived its TTL.
     */
    boolean isExpired(final long timeMs)
    {
        return children == 0 && (NodeOwner.isTtl(owner) ? timeMs - mtime > NodeOwner.ttlOf(owner) : creations > 0);
    }

    public Stat stat()
    {
        return new Stat(czxid, mzxid, ctime, mtime, version, creations * 2 - children, aversion, owner,
            data == null ? 0 : data.length, children, pzxid);
    }

    /** Approximate bytes of key and data. */
    long size()
    {
        return (long)key.length + (data == null ? 0 : data.length);
    }

    long heapBytes()
    {
        return (long)OVERHEAD + key.length + Acl.heapBytesOf(acl) +
            (data == null ? 0 : data.length < HUMONGOUS ? data.length : REGION);
    }

    long digest()
    {
        long mixed = checksum ^ mzxid * 0x9e3779b97f4a7c15L ^ pzxid * 0xc2b2ae3d27d4eb4fL ^ czxid << 32 ^ owner;
        mixed = (mixed ^ mixed >>> 32) * 0xd6e8feb86659fd93L + Acl.digestOf(acl) + mtime * 31 + ctime;
        mixed = (mixed ^ mixed >>> 29) * 0x9e3779b97f4a7c15L + version + ((long)creations << 20) +
            ((long)aversion << 40) + ((long)children << 50);
        return mixed ^ mixed >>> 32;
    }
}
