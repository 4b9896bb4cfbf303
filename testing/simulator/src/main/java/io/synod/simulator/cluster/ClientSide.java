// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.cluster;

import java.util.ArrayList;
import java.util.List;

import org.agrona.DirectBuffer;

import io.synod.member.metrics.Metric;
import io.synod.memory.MemoryRecord;
import io.synod.transport.aeron.ControlledFrameHandler;
import io.synod.transport.client.ClientIdentity;

/** The ends that the clients' links have on one node, for one log. They outlive the member's restarts. */
public final class ClientSide
{
    final List<SimLink> links = new ArrayList<>();
    final ClientIdentity identity;
    /** The bytes in the bodies of all requests that clients have sent to this member. */
    public long requestBytes;
    /** This and the next are null while the member is down. */
    private SimMember member;
    private ExpiryWatch expiry;

    ClientSide(final int logId)
    {
        identity = new ClientIdentity(NodeConfigs.CLUSTER_ID, logId);
    }

    void attach(final SimLink link)
    {
        links.removeIf(SimLink::isGone);
        links.add(link);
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

    boolean isAlive()
    {
        return member != null;
    }

    boolean isNamedLog()
    {
        return identity.groupId() != 0;
    }

    void wake()
    {
        if (isAlive())
        {
            member.node.input(() -> {});
        }
    }

    /** Passes the requests that have arrived to the node's duty cycle, and returns their number. */
    int poll(final ControlledFrameHandler handler)
    {
        int count = 0;
        for (int i = 0; i < links.size() && isAlive(); i++)
        {
            count += links.get(i).pollRequests(handler, member.parts.requests);
        }
        return count;
    }

    void onTaken(final DirectBuffer frame)
    {
        expiry.onFrame(frame);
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
