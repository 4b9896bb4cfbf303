// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.cluster;

import org.agrona.DirectBuffer;

import io.synod.member.metrics.Metric;
import io.synod.memory.MemoryRecord;
import io.synod.simulator.check.Violation;
import io.synod.simulator.environment.SimStream;
import io.synod.transport.FrameError;
import io.synod.transport.aeron.ControlledFrameHandler;
import io.synod.transport.client.ClientIdentity;
import io.synod.transport.client.RequestAdapter;

/** One log's member on a node, as its clients see it. A client that is only a core has its links to this end. */
public final class ClientSide extends LinkEnd
{
    final ClientIdentity identity;
    private final SimCluster cluster;
    /** The bytes in the bodies of all requests that clients have sent to this member. */
    public long requestBytes;
    /** This and the next are null while the member is down. */
    private SimMember member;
    private ExpiryWatch expiry;

    ClientSide(final SimCluster cluster)
    {
        this.cluster = cluster;
        identity = new ClientIdentity(NodeConfigs.CLUSTER_ID, cluster.logId);
    }

    void onStart(final SimMember started)
    {
        member = started;
        expiry = new ExpiryWatch(member.memberId, member.options.clients().sessionTimeoutNs());
        links.forEach(SimLink::onMemberStart);
    }

    void onCrash()
    {
        member = null;
        expiry = null;
        links.forEach(SimLink::onMemberCrash);
    }

    @Override
    boolean isAlive()
    {
        return member != null;
    }

    @Override
    boolean isNamedLog()
    {
        return identity.groupId() != 0;
    }

    @Override
    void wake()
    {
        if (isAlive())
        {
            member.node.input(() -> {});
        }
    }

    @Override
    void onSent(final DirectBuffer head, final DirectBuffer body, final int offset, final int length)
    {
        requestBytes += length;
        final SentCommands checker = cluster.clients.checker::onSent;
        checker.read(head, body, offset, length);
    }

    @Override
    boolean deliver(final SimStream.Frame frame, final ControlledFrameHandler handler)
    {
        final RequestAdapter adapter = member.parts.requests;
        final long acceptedBefore = adapter.count(FrameError.NONE);
        if (!handler.onFrame(frame.bytes(), 0, frame.bytes().capacity()) || !isAlive())
        {
            Violation.check(!isNamedLog() || !isAlive(), "isolation",
                "log {} left a frame unread, which blocks the other logs on that stream", cluster.logId);
            return false;
        }
        frame.checkAccepted(adapter.count(FrameError.NONE) - acceptedBefore);
        onTaken(frame);
        return true;
    }

    void onTaken(final SimStream.Frame frame)
    {
        if (!frame.isCorrupted() && isAlive())
        {
            expiry.onFrame(frame.bytes());
        }
    }

    void onAppend(MemoryRecord record)
    {
        if (expiry != null)
        {
            expiry.onAppend(record);
        }
    }

    void onWork(final long nowNs)
    {
        expiry.onWork(member.replica(), nowNs);
    }

    public int connectionCount()
    {
        return member.parts.service.connectionCount();
    }

    long feedCount()
    {
        return member.parts.host.member().metrics().get(Metric.SUBSCRIPTIONS);
    }
}
