// SPDX-License-Identifier: Apache-2.0
package io.synod.tree;

import io.synod.annotation.Internal;

/** Error codes, with the values that ZooKeeper clients know. */
@Internal
public final class TreeError
{
    public static final int OK = 0;
    /** The result of an operation that was skipped because an earlier one in its multi (transaction) failed. */
    public static final int RUNTIME_INCONSISTENCY = -2;
    public static final int UNIMPLEMENTED = -6;
    public static final int BAD_ARGUMENTS = -8;
    /** An import was refused because another one is incomplete. Clients never see this code. */
    public static final int OTHER_IMPORT = -14;
    public static final int NO_NODE = -101;
    public static final int NO_AUTH = -102;
    public static final int BAD_VERSION = -103;
    public static final int NO_CHILDREN_FOR_EPHEMERALS = -108;
    public static final int NODE_EXISTS = -110;
    public static final int NOT_EMPTY = -111;
    public static final int SESSION_EXPIRED = -112;
    public static final int INVALID_ACL = -114;
    /** The session has moved to another connection. */
    public static final int SESSION_MOVED = -118;
    /** There is no heap for more nodes and data. */
    public static final int QUOTA_EXCEEDED = -125;

    private TreeError()
    {
    }
}
