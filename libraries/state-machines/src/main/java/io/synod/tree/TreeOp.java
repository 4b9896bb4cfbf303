// SPDX-License-Identifier: Apache-2.0
package io.synod.tree;

import java.util.List;

import io.synod.annotation.Internal;

/** An operation on the tree: a change, or a version check within a multi (a ZooKeeper transaction). */
@Internal
public sealed interface TreeOp
{
    /** Matches any version of a node. */
    int ANY_VERSION = -1;

    String path();

    /** How long a node lives. */
    enum Lifetime
    {
        PERSISTENT, EPHEMERAL, CONTAINER, TTL
    }

    /**
     * Creates a node. A sequential node gets a numeric suffix that is greater than any earlier sibling's. {@code ttlMs}
     * is 0 unless the lifetime is {@link Lifetime#TTL}.
     */
    @SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
    record Create(String path, byte[] data, List<Acl> acl, Lifetime lifetime, boolean isSequential, long ttlMs)
        implements TreeOp
    {
    }

    /** Deletes a node without children. */
    record Delete(String path, int version) implements TreeOp
    {
    }

    @SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
    record SetData(String path, byte[] data, int version) implements TreeOp
    {
    }

    record SetAcl(String path, List<Acl> acl, int version) implements TreeOp
    {
    }

    /** Changes nothing, and fails unless the node has this version. */
    record Check(String path, int version) implements TreeOp
    {
    }
}
