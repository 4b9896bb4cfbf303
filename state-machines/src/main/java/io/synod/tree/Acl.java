// SPDX-License-Identifier: Apache-2.0
package io.synod.tree;

import java.util.List;

import io.synod.annotation.Internal;

/** What an identity may do with a node. A node has a list of them. */
@Internal
public record Acl(int permissions, Identity identity)
{
    public static final int READ = 1;
    public static final int WRITE = 2;
    /** Of children. */
    public static final int CREATE = 4;
    /** Of children. */
    public static final int DELETE = 8;
    /** Setting the list itself. */
    public static final int ADMIN = 16;
    public static final int ALL = 31;

    /** Everybody may do everything. Most nodes have this very list, so it is kept once. */
    public static final List<Acl> OPEN = List.of(new Acl(ALL, Identity.ANYONE));

    /** Of an entry in memory, about, without its letters. */
    private static final int OVERHEAD = 160;

    static List<Acl> shared(final List<Acl> acl)
    {
        return acl.equals(OPEN) ? OPEN : List.copyOf(acl);
    }

    /** Bytes of heap, about. A letter takes up to two. */
    long heapBytes()
    {
        return OVERHEAD + 2L * (identity.scheme().length() + identity.id().length());
    }

    /** Bytes of heap that a node takes for its list, about. */
    static long heapBytesOf(final List<Acl> acl)
    {
        return acl.equals(OPEN) ? 0 : acl.stream().mapToLong(Acl::heapBytes).sum();
    }

    /** The same on each JVM, which the hash code of a record need not be. */
    static long digestOf(final List<Acl> acl)
    {
        long digest = 0;
        for (final Acl entry : acl)
        {
            digest = ((digest * 31 + entry.permissions) * 31 + entry.identity.scheme().hashCode()) * 31 +
                entry.identity.id().hashCode();
        }
        return digest;
    }
}
