// SPDX-License-Identifier: Apache-2.0
package io.synod.tree;

import io.synod.annotation.Internal;

/**
 * Encodes a tree node's lifetime in one number, its <em>owner</em>. A positive owner is the session id of an ephemeral
 * node. Container nodes and nodes with a time to live have the highest bit set.
 */
@Internal
public final class NodeOwner
{
    /** A persistent node. */
    public static final long NOBODY = 0;
    /** A container node, which is deleted some time after its last child is deleted. */
    public static final long CONTAINER = Long.MIN_VALUE;
    /** The longest time to live, in milliseconds. */
    public static final long MAX_TTL = (1L << 40) - 1;

    private static final long TTL = 0xffL << 56;

    private NodeOwner()
    {
    }

    public static long ofTtl(final long milliseconds)
    {
        return TTL | milliseconds;
    }

    public static boolean isSession(final long owner)
    {
        return owner > 0;
    }

    public static boolean isTtl(final long owner)
    {
        return (owner & TTL) == TTL;
    }

    static long ttlOf(final long owner)
    {
        return owner & MAX_TTL;
    }
}
