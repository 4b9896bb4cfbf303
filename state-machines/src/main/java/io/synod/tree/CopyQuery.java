// SPDX-License-Identifier: Apache-2.0
package io.synod.tree;

/**
 * What a copy of a tree asks a member for: all that has changed, and the next nodes, unless it has all.
 *
 * @param step       the last one that the copy has; {@link #NOTHING} if it is to begin.
 * @param digest     of the tree after that step, as a member has reported it.
 * @param isWhole    whether the copy has all nodes.
 * @param lastKey    of the nodes that it has; null if it has none.
 * @param stepOffset bytes that it has of the next step.
 * @param nodeOffset bytes that it has of the next node.
 */
@SuppressWarnings("ArrayRecordComponent") // Nobody compares them.
record CopyQuery(long step, long digest, boolean isWhole, byte[] lastKey, int stepOffset, int nodeOffset)
{
    static final long NOTHING = -1;

    /** Other machines than a tree have answers that begin otherwise. */
    static final int MARK = 0x53594e54;

    // Kinds of answers.
    /** Steps and nodes. */
    static final int NEWS = 1;
    /** Nothing has changed. */
    static final int NO_NEWS = 2;
    /** The member keeps no steps, because it knows of no copy. */
    static final int NOT_KEPT = 3;
    /** The copy is too old, or is one of another cluster's tree. */
    static final int GONE = 4;

    private static final int KIND = 1;

    byte[] toBytes()
    {
        return new RecordWriter().writeByte(KIND).writeLong(step).writeLong(digest).writeBoolean(isWhole)
            .writeBytes(lastKey).writeInt(stepOffset).writeInt(nodeOffset).toBytes();
    }

    static CopyQuery read(final RecordReader in)
    {
        final int kind = in.readByte();
        if (kind != KIND)
        {
            throw new MalformedRecordException("a query of kind " + kind + " is not known");
        }
        final CopyQuery query = new CopyQuery(
            in.readLong(), in.readLong(), in.readBoolean(), in.readBytes(), in.readInt(), in.readInt());
        if (query.stepOffset < 0 || query.nodeOffset < 0)
        {
            throw new MalformedRecordException("a query has a negative offset");
        }
        return query;
    }
}
