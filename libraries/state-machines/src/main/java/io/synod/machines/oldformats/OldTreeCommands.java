// SPDX-License-Identifier: Apache-2.0
package io.synod.machines.oldformats;

import io.synod.support.BoundedReader;

/** Reads the last fields of two commands of the tree. Gateways up to release 1.1.0 sometimes left them out. */
public final class OldTreeCommands
{
    private OldTreeCommands()
    {
    }

    /** The step that the sender of an ATTACH knew. Without it, the command takes the session from any connection. */
    public static long readKnownStep(final BoundedReader in)
    {
        return in.isAtEnd() ? Long.MAX_VALUE : in.readLong();
    }

    /** Whether the ACLs of a CHANGE may have every {@code digest} identity that ZooKeeper accepts. */
    public static boolean readAllowsAnyDigest(final BoundedReader in)
    {
        return !in.isAtEnd() && in.readBoolean();
    }
}
