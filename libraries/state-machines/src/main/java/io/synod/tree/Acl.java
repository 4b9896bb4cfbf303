// SPDX-License-Identifier: Apache-2.0
package io.synod.tree;

import java.util.List;

import io.synod.annotation.Internal;

/** One entry of a tree node's access control list: an identity and its permissions. */
@Internal
public record Acl(int permissions, Identity identity)
{
    public static final int READ = 1;
    public static final int WRITE = 2;
    /** Permission to create children. */
    public static final int CREATE = 4;
    /** Permission to delete children. */
    public static final int DELETE = 8;
    /** Permission to set the ACL. */
    public static final int ADMIN = 16;
    public static final int ALL = 31;

    /** All permissions for anyone. Most nodes have this ACL, so they share one instance. */
    public static final List<Acl> OPEN = List.of(new Acl(ALL, Identity.ANYONE));

    /** Approximate heap bytes of an entry, excluding its characters. */
    private static final int OVERHEAD = 160;

    static List<Acl> shared(final List<Acl> acl)
    {
        return acl.equals(OPEN) ? OPEN : List.copyOf(acl);
    }

    /** Approximate heap bytes, at two bytes per character. */
    long heapBytes()
    {
        return OVERHEAD + 2L * (identity.scheme().length() + identity.id().length());
    }

    /** Approximate heap bytes that this ACL adds to a node. */
    static long heapBytesOf(final List<Acl> acl)
    {
        return acl.equals(OPEN) ? 0 : acl.stream().mapToLong(Acl::heapBytes).sum();
    }

    /** Hashes an ACL. Unlike a record's {@code hashCode}, the result is the same on every JVM. */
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
