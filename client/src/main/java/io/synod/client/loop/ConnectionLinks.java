// SPDX-License-Identifier: Apache-2.0
package io.synod.client.loop;

import io.synod.client.MemberLinks;
import io.synod.protocol.Ballot;
import io.synod.protocol.MemberSet;
import io.synod.transport.aeron.CommandChannel;
import io.synod.transport.client.ClientIdentity;
import io.synod.transport.client.ClientVersions;
import io.synod.transport.client.ClusterMembers;
import io.synod.transport.client.RequestEncoder;
import io.synod.transport.client.RequestOutbox;
import io.synod.transport.driver.EmbeddedDriver;

/** Implements {@link MemberLinks} for one connection, over the channels that it shares with other connections. */
final class ConnectionLinks implements MemberLinks
{
    /**
     * A batch of this length fills one datagram on loopback. On Ethernet it is split into datagrams of equal length,
     * which UDP offload sends in one system call, regardless of the commands' lengths.
     */
    private static final int MAX_BATCH_LENGTH =
        (32 << 10) - EmbeddedDriver.DATA_HEADER_LENGTH - RequestEncoder.APPEND_HEAD_LENGTH;

    private final ClientLoop loop;
    /** Null for the main log. */
    private final LogRoute route;
    private final RequestEncoder[] outboxes = new RequestEncoder[Ballot.MAX_MEMBER_ID + 1];
    private int[] memberIds = {};
    private ClientIdentity identity;
    private long connectionId;
    /** Null if the connection has no stream of commands. */
    private CommandChannel stream;
    /** The membership that a member last reported; null until then. */
    private ClusterMembers reported;

    ConnectionLinks(final ClientLoop loop, final LogRoute route)
    {
        this.loop = loop;
        this.route = route;
    }

    /** Sets what requests carry. Call {@link #useMembers} next. */
    void use(final ClientIdentity newIdentity, final long newConnectionId, final CommandChannel newStream)
    {
        identity = newIdentity;
        connectionId = newConnectionId;
        stream = newStream;
    }

    void forgetStream()
    {
        stream = null;
    }

    /** Sets the members to use from now on. Links to the previous members stay open. */
    void useMembers(final long all)
    {
        final int[] ids = new int[MemberSet.size(all)];
        int i = 0;
        for (int member = MemberSet.first(all); member != MemberSet.NOBODY; member = MemberSet.next(all, member))
        {
            final int version = outboxes[member] == null ? ClientVersions.CURRENT : outboxes[member].memberVersion();
            outboxes[member] = new RequestEncoder(identity, member, connectionId, link(member)).speaking(version);
            ids[i++] = member;
        }
        memberIds = ids;
    }

    private SharedLink link(final int memberId)
    {
        return route == null ? loop.channels.link(memberId) : loop.channels.namedLink(memberId);
    }

    @Override
    public void follow(final ClusterMembers newMembers)
    {
        if (route != null)
        {
            // Only the main log decides which nodes there are.
            route.onMembers(newMembers);
            return;
        }
        reported = newMembers;
        loop.directory.onReported(newMembers);
    }

    @Override
    public void replaced(final long formation)
    {
        if (route == null)
        {
            // A member reports the membership before the formation id, so the new cluster's membership is known here.
            loop.directory.replace(formation, reported);
        }
    }

    @Override
    public void onFormation(final long formation)
    {
        if (route != null)
        {
            route.onFormation(formation);
        }
        else
        {
            loop.directory.onFormation(formation);
        }
    }

    @Override
    public void onVersion(final int memberId, final int version)
    {
        outboxes[memberId].speaking(version);
    }

    @Override
    public boolean wasReplaced()
    {
        return loop.directory.wasReplaced();
    }

    @Override
    public boolean isNamedLog()
    {
        return route != null;
    }

    @Override
    public int[] memberIds()
    {
        return memberIds;
    }

    @Override
    public int maxCommandLength()
    {
        return loop.channels.maxCommandLength();
    }

    @Override
    public int maxBatchLength(final int memberId)
    {
        return Math.min(MAX_BATCH_LENGTH, maxCommandLength());
    }

    @Override
    public boolean isUp(final int memberId)
    {
        return  link(memberId).isConnected() && (route == null || !route.hasFailed());
    }

    @Override
    public int maxWholeLength(final int memberId)
    {
        return link(memberId).maxWholeLength();
    }

    @Override
    public boolean isDelivered(final int memberId)
    {
        return link(memberId).isDelivered();
    }

    @Override
    public long datagrams(final int memberId)
    {
        return stream == null ? 0 : stream.datagrams(memberId);
    }

    @Override
    public long commandBytes(final int memberId)
    {
        return stream == null ? 0 : stream.commandBytes(memberId);
    }

    @Override
    public long quietNs(final int memberId)
    {
        return loop.channels.quietNs(memberId);
    }

    @Override
    public int sharers()
    {
        return loop.connections.count();
    }

    @Override
    public int creditWindow()
    {
        return loop.connections.window();
    }

    @Override
    public RequestOutbox outbox(final int memberId)
    {
        return outboxes[memberId];
    }

    @Override
    public boolean sendConnect(final int memberId)
    {
        if (stream != null && !stream.isOpen())
        {
            loop.channels.onBackPressure();
            return false;
        }
        final String channel = link(memberId).responseChannel();
        return channel != null && outboxes[memberId].sendConnect(
            loop.channels.repliesStreamId(), stream == null ? 0 : stream.streamId(), channel);
    }
}
