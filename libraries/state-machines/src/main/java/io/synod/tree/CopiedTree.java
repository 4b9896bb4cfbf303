// SPDX-License-Identifier: Apache-2.0
package io.synod.tree;

/**
 * A client's copy of the ZooKeeper-style tree, built from members' responses. Each response carries all steps ({@link
 * Applied} updates) up to some point, followed by the next batch of tree nodes as they were at that point. The steps
 * update the nodes that were already copied, so all copied nodes are consistent with each other. This class uses no
 * threads and no clock.
 */
final class CopiedTree
{
    private static final System.Logger LOGGER = System.getLogger("io.synod");

    private final Tree tree = new Tree();
    private final Fragments steps = new Fragments();
    private final Fragments nodes = new Fragments();
    private long step = CopyQuery.NOTHING;
    private long digest;
    private byte[] lastKey;
    private boolean isComplete;
    private long sequence;
    private TreeFollower follower;

    /** Sets the listener that receives each step once the copy is complete. Call this first. */
    void follow(final TreeFollower newFollower)
    {
        follower = newFollower;
    }

    byte[] query()
    {
        return new CopyQuery(step, digest, isComplete, lastKey, steps.offset(), nodes.offset()).toBytes();
    }

    boolean isComplete()
    {
        return isComplete;
    }

    /** The last step applied to the copy; {@link CopyQuery#NOTHING} if none. */
    long step()
    {
        return step;
    }

    /** The sequence of the last command that the responding member had applied; 0 if none. */
    long sequence()
    {
        return sequence;
    }

    /** Discards the copy, so that copying starts over. */
    void forget()
    {
        final boolean wasComplete = isComplete;
        isComplete = false;
        step = CopyQuery.NOTHING;
        lastKey = null;
        steps.forget();
        nodes.forget();
        if (wasComplete)
        {
            follower.onReplaced();
        }
    }

    /**
     * Applies a response and returns its kind, one of the {@link CopyQuery} constants.
     *
     * @throws MalformedRecordException if the response is not from a tree.
     */
    int take(final byte[] answer)
    {
        final RecordReader in = RecordReader.of(answer);
        if (in.readInt() != CopyQuery.MARK)
        {
            throw new MalformedRecordException("not the answer of a tree");
        }
        final int kind = in.readByte();
        sequence = in.readLong();
        if (kind == CopyQuery.GONE)
        {
            forget();
        }
        else if (kind == CopyQuery.UPDATES)
        {
            readSteps(in);
            if (!readNodes(in))
            {
                LOGGER.log(System.Logger.Level.WARNING,
                    "the copy of the tree differs from the members' tree at step " + step + "; copying it again");
                forget();
                return CopyQuery.GONE;
            }
        }
        return kind;
    }

    private void readSteps(final RecordReader in)
    {
        while (in.readBoolean())
        {
            final RecordReader next = steps.read(in);
            if (next != null)
            {
                step++;
                StepRecord.readNodes(next, tree);
                if (isComplete)
                {
                    follower.onApplied(StepRecord.readRest(next, tree.freeze(step)));
                }
            }
        }
    }

    /** Returns false if the copy has diverged from the members' tree. */
    private boolean readNodes(final RecordReader in)
    {
        final long newStep = in.readLong();
        final long zxid = in.readLong();
        final long newDigest = in.readLong();
        if (step == CopyQuery.NOTHING)
        {
            // Start empty: the nodes arrive in this response and the following ones.
            tree.clear(zxid);
            step = newStep;
        }
        if (step != newStep)
        {
            // A fragmented step was discarded, and will be requested again.
            return true;
        }
        digest = newDigest;
        boolean isFragment = false;
        while (in.readBoolean())
        {
            final Stat stat = in.readStat();
            final int creations = in.readInt();
            final RecordReader body = nodes.read(in);
            isFragment = body == null;
            if (!isFragment)
            {
                lastKey = body.readBytesOrNull();
                tree.copy(tree.find(lastKey), Znode.restored(
                    lastKey, body.readBytesOrNull(), Acl.shared(body.readAcl()), stat, creations));
            }
        }
        final boolean isLast = in.readBoolean();
        if (isLast && !isFragment)
        {
            isComplete = true;
            follower.onReplaced();
        }
        return !isComplete || tree.digest() == digest;
    }
}
