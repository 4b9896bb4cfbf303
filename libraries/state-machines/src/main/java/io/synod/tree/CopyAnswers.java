// SPDX-License-Identifier: Apache-2.0
package io.synod.tree;

import java.util.Arrays;

import org.agrona.concurrent.UnsafeBuffer;

import io.synod.ReplicatedStateMachine.Query;
import io.synod.ReplicatedStateMachine.Reply;
import io.synod.machines.upgrade.CopyVersion;

/**
 * Answers the queries of processes that copy the tree. A member keeps no state for these processes: each query reports
 * what its sender already has, so the next query may go to another member.
 *
 * @param maxBytes the most bytes of steps ({@link Applied} updates) in a response. The response may carry as many bytes
 *     of tree nodes in addition.
 */
record CopyAnswers(Tree tree, RecentSteps steps, int maxBytes)
{
    /** Answers a query. If nothing has changed, may keep the query open as a long poll instead. */
    void answer(final Query asked, final Reply reply)
    {
        final CopyQuery query = CopyQuery.read(new RecordReader(asked.buffer(), asked.offset(), asked.length()));
        final int kind = kindOf(query, asked.timeNs());
        if (kind == CopyQuery.UNCHANGED && asked.waitForChange())
        {
            return;
        }
        final RecordWriter out = new RecordWriter().writeInt(CopyQuery.MARK).writeByte(kind)
            .writeLong(asked.sequence());
        if (kind == CopyQuery.UPDATES)
        {
            final long step = query.step() == CopyQuery.NOTHING ? steps.last() : writeSteps(out, query);
            out.writeBoolean(false).writeLong(step).writeLong(tree.zxid()).writeLong(steps.digestAfter(step));
            final boolean isLast = step == steps.last() && !query.isComplete() && writeNodes(out, query);
            out.writeBoolean(false).writeBoolean(isLast).writeInt(CopyVersion.REPORTED);
        }
        reply.reply(new UnsafeBuffer(out.array()), 0, out.length());
    }

    private int kindOf(final CopyQuery query, final long timeNs)
    {
        if (!steps.areKept(timeNs))
        {
            return CopyQuery.NOT_KEPT;
        }
        if (query.step() == CopyQuery.NOTHING)
        {
            return CopyQuery.UPDATES;
        }
        // Report no change if this member is behind the copy, as it may be while it catches up.
        return query.step() > steps.last() ? CopyQuery.UNCHANGED :
            !steps.canFollow(query.step(), query.digest()) ? CopyQuery.GONE :
            query.isComplete() && query.step() == steps.last() ? CopyQuery.UNCHANGED : CopyQuery.UPDATES;
    }

    /** Writes as many steps as fit. Returns the last step that the copy will have after this response. */
    private long writeSteps(final RecordWriter out, final CopyQuery query)
    {
        final int start = out.length();
        long step = query.step();
        while (step < steps.last())
        {
            final byte[] next = steps.get(step + 1);
            final boolean isFirst = step == query.step();
            if (!isFirst && out.length() - start + next.length > maxBytes)
            {
                return step;
            }
            if (!Fragments.write(out.writeBoolean(true), next, isFirst ? query.stepOffset() : 0, maxBytes))
            {
                return step;
            }
            step++;
        }
        return step;
    }

    /** Writes as many nodes as fit. Returns whether the tree's last node was written. */
    private boolean writeNodes(final RecordWriter out, final CopyQuery query)
    {
        final int start = out.length();
        final byte[] lastKey = query.lastKey();
        return tree.scan(lastKey == null ? new byte[0] : lastKey, node ->
        {
            if (lastKey != null && Arrays.equals(lastKey, node.key()))
            {
                return true;
            }
            final boolean isFirst = out.length() == start;
            final byte[] body =
                new RecordWriter().writeBytes(node.key()).writeBytes(node.data()).writeAcl(node.acl()).toBytes();
            if (!isFirst && out.length() - start + body.length > maxBytes)
            {
                return false;
            }
            out.writeBoolean(true).writeStat(node.stat()).writeInt(node.creations());
            return Fragments.write(out, body, isFirst ? query.nodeOffset() : 0, maxBytes);
        });
    }
}
