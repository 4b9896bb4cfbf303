// SPDX-License-Identifier: Apache-2.0
package io.synod.tree;

/**
 * A copy of the tree, made of what members answer. Each answer has all steps up to some moment, and then nodes as they
 * were at that moment: so all nodes that are here are of one moment, too. Knows neither threads nor time.
 */
final class CopiedTree
{
    private static final System.Logger LOGGER = System.getLogger("io.synod");

    /** That of release 0.0.3, whose answers end before the cluster version. */
    private static final int UNTOLD_VERSION = 2;

    private final Tree tree = new Tree();
    private final Pieces steps = new Pieces();
    private final Pieces nodes = new Pieces();
    private long step = CopyQuery.NOTHING;
    private long digest;
    private byte[] lastKey;
    private boolean isWhole;
    private long sequence;
    private int clusterVersion;
    private TreeFollower follower;

    /** Sets the follower, which is told each step once the copy is whole. Call this first. */
    void follow(final TreeFollower newFollower)
    {
        follower = newFollower;
    }

    byte[] query()
    {
        return new CopyQuery(step, digest, isWhole, lastKey, steps.offset(), nodes.offset()).toBytes();
    }

    boolean isWhole()
    {
        return isWhole;
    }

    /** The last one that shows here; {@link CopyQuery#NOTHING} if there is none. */
    long step()
    {
        return step;
    }

    /** Of the last command of the log that the answering member had; 0 if there was none. */
    long sequence()
    {
        return sequence;
    }

    /** What the member that answered last knows as {@link TreeMachine#clusterVersion}. */
    int clusterVersion()
    {
        return clusterVersion;
    }

    /** Begins again. */
    void forget()
    {
        final boolean wasWhole = isWhole;
        isWhole = false;
        step = CopyQuery.NOTHING;
        lastKey = null;
        steps.forget();
        nodes.forget();
        if (wasWhole)
        {
            follower.onReplaced();
        }
    }

    /**
     * Takes an answer, and returns its kind, as {@link CopyQuery} names them.
     *
     * @throws MalformedRecordException if the answer is not from a tree.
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
        else if (kind == CopyQuery.NEWS)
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
                if (isWhole)
                {
                    follower.onApplied(StepRecord.readRest(next, tree.freeze(step)));
                }
            }
        }
    }

    /** Returns false if the copy is not the tree. */
    private boolean readNodes(final RecordReader in)
    {
        final long newStep = in.readLong();
        final long zxid = in.readLong();
        final long newDigest = in.readLong();
        if (step == CopyQuery.NOTHING)
        {
            tree.restore(zxid, add ->
            {
                // They come now, and with the next answers.
            });
            step = newStep;
        }
        if (step != newStep)
        {
            // A step that came in pieces begins again.
            return true;
        }
        digest = newDigest;
        boolean isCut = false;
        while (in.readBoolean())
        {
            final Stat stat = in.readStat();
            final int creations = in.readInt();
            final RecordReader body = nodes.read(in);
            isCut = body == null;
            if (!isCut)
            {
                lastKey = body.readBytes();
                tree.copy(tree.find(lastKey), Znode.restored(
                    lastKey, body.readBytes(), Acl.shared(body.readAcl()), stat, creations));
            }
        }
        final boolean isLast = in.readBoolean();
        clusterVersion = in.isAtEnd() ? UNTOLD_VERSION : in.readInt();
        if (isLast && !isCut)
        {
            isWhole = true;
            follower.onReplaced();
        }
        return !isWhole || tree.digest() == digest;
    }
}
