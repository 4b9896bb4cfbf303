// SPDX-License-Identifier: Apache-2.0
package io.synod.tree;

/**
 * The query with which a copy of the tree asks for new steps ({@link Applied} updates) and, until the copy is complete,
 * for the next tree nodes.
 *
 * @param step       the copy's last step; {@link #NOTHING} to start a new copy.
 * @param digest     the tree's digest after that step, as a member reported it.
 * @param isComplete    whether the copy has all nodes.
 * @param lastKey    the key of the last node copied; null if none.
 * @param stepOffset bytes of the next step already received.
 * @param nodeOffset bytes of the next node already received.
 */
@SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
record CopyQuery(long step, long digest, boolean isComplete, byte[] lastKey, int stepOffset, int nodeOffset)
{
    static final long NOTHING = -1;

    /** Magic number that distinguishes the tree's responses from other state machines' responses. */
    static final int MARK = 0x53594e54;

    // Response kinds.
    /** Steps and nodes. */
    static final int UPDATES = 1;
    static final int UNCHANGED = 2;
    /** The member is not retaining steps, because it knows of no copy. */
    static final int NOT_KEPT = 3;
    /** The copy is too old, or belongs to another cluster. */
    static final int GONE = 4;

    private static final int KIND = 1;

    byte[] toBytes()
    {
        return new RecordWriter().writeByte(KIND).writeLong(step).writeLong(digest).writeBoolean(isComplete)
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
            in.readLong(), in.readLong(), in.readBoolean(), in.readBytesOrNull(), in.readInt(), in.readInt());
        if (query.stepOffset < 0 || query.nodeOffset < 0)
        {
            throw new MalformedRecordException("a query has a negative offset");
        }
        return query;
    }
}
