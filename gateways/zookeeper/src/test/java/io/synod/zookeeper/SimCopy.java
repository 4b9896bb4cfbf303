// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper;

import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.Consistency;
import io.synod.ReplicatedStateMachine;
import io.synod.testkit.PartialLog;
import io.synod.tree.RecordWriter;
import io.synod.tree.TreeCopy;
import io.synod.tree.TreeFollower;
import io.synod.tree.TreeMachine;

/** Copies the tree for a gateway. Its questions go to one member after the other, which may die meanwhile. */
final class SimCopy extends PartialLog
{
    private static final long PATIENCE_NS = TimeUnit.MILLISECONDS.toNanos(300);

    /** A question on its way. */
    @SuppressWarnings("ArrayRecordComponent") // Nobody compares them.
    private record Question(DirectBuffer buffer, long timeNs, boolean mayWait, boolean[] isWaiting)
        implements ReplicatedStateMachine.Query
    {
        @Override
        public boolean waitForChange()
        {
            isWaiting[0] = mayWait;
            return mayWait;
        }

        @Override
        public long sequence()
        {
            return 0;
        }

        @Override
        public int offset()
        {
            return 0;
        }

        @Override
        public int length()
        {
            return buffer.capacity();
        }
    }

    private final SimTree tree;
    private final SimLog log;
    private final SimLoop loop;
    private final List<SimMember> members;
    private final Random random;
    private final TreeCopy copy;
    private SimMember reader;
    private byte[] question;
    private CompletableFuture<byte[]> answer;
    private long askedNs;

    SimCopy(
        final SimTree tree,
        final SimLog log,
        final Queue<Runnable> tasks,
        final List<SimMember> members,
        final Random random)
    {
        this.tree = tree;
        this.log = log;
        this.members = members;
        this.random = random;
        loop = new SimLoop(tree::nowNs, tasks);
        copy = new TreeCopy(this, loop, tree::nowNs);
    }

    void start(final TreeFollower follower)
    {
        copy.start(follower);
    }

    boolean isCurrent()
    {
        return copy.isCurrent();
    }

    /** What was to be done later may be due. */
    void work()
    {
        loop.work();
    }

    /** A member may answer, or have nothing to tell yet. */
    void answer()
    {
        if (reader == null || random.nextInt(100) == 0)
        {
            reader = members.get(random.nextInt(members.size()));
        }
        final TreeMachine machine = reader.machine();
        if (machine == null)
        {
            reader = null;
        }
        else if (question != null && random.nextInt(3) > 0)
        {
            final boolean[] isWaiting = new boolean[1];
            final Question asked = new Question(new UnsafeBuffer(question), reader.timeNs(),
                tree.nowNs() - askedNs < PATIENCE_NS, isWaiting);
            final byte[][] bytes = new byte[1][];
            machine.onQuery(asked, (buffer, offset, length) ->
            {
                bytes[0] = new byte[length];
                buffer.getBytes(offset, bytes[0]);
            });
            if (!isWaiting[0])
            {
                question = null;
                answer.complete(bytes[0]);
            }
        }
    }

    @Override
    public CompletableFuture<byte[]> queryAsync(final byte[] query, final Consistency consistency)
    {
        question = query;
        askedNs = tree.nowNs();
        answer = new CompletableFuture<>();
        return answer;
    }

    /** The answer tells of a later step than that of the command, perhaps. */
    @Override
    public CompletableFuture<byte[]> submitAsync(final byte[] command)
    {
        return log.submitWithoutAnswer(command).thenApply(nothing -> new RecordWriter().writeLong(tree.last().step())
            .writeLong(tree.last().zxid()).writeInt(0).writeInt(0).toBytes());
    }

    @Override
    public CompletableFuture<Void> submitWithoutAnswer(final byte[] command)
    {
        return log.submitWithoutAnswer(command);
    }
}
