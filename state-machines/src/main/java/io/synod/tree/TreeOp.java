// SPDX-License-Identifier: Apache-2.0
package io.synod.tree;

import java.util.List;

import io.synod.annotation.Internal;

/** A change of the tree, or a condition beside others. */
@Internal
public sealed interface TreeOp
{
    /** Stands for any version of a node. */
    int ANY_VERSION = -1;

    String path();

    /** How long a node stays. */
    enum Lifetime
    {
        PERSISTENT, EPHEMERAL, CONTAINER, TTL
    }

    /**
     * Creates a node. If it is sequential, a number is added to the path, greater than that of all earlier children.
     * {@code ttlMs} is 0 unless the lifetime is {@link Lifetime#TTL}.
     */
    @SuppressWarnings("ArrayRecordComponent") // Nobody compares them.
    record Create(String path, byte[] data, List<Acl> acl, Lifetime lifetime, boolean isSequential, long ttlMs)
        implements TreeOp
    {
    }

    /** Deletes a node without children. */
    record Delete(String path, int version) implements TreeOp
    {
    }

    /** Replaces the data of a node. */
    @SuppressWarnings("ArrayRecordComponent") // Nobody compares them.
    record SetData(String path, byte[] data, int version) implements TreeOp
    {
    }

    /** Replaces the access list of a node. */
    record SetAcl(String path, List<Acl> acl, int version) implements TreeOp
    {
    }

    /** Changes nothing, and fails if a node has another version. */
    record Check(String path, int version) implements TreeOp
    {
    }
}
