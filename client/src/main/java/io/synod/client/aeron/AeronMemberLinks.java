// SPDX-License-Identifier: Apache-2.0
package io.synod.client.aeron;

import io.synod.client.MemberLinks;
import io.synod.protocol.Ballot;
import io.synod.protocol.MemberSet;
import io.synod.transport.aeron.Arrivals;
import io.synod.transport.client.ClientIdentity;
import io.synod.transport.client.ClientVersions;
import io.synod.transport.client.ClusterMembers;
import io.synod.transport.client.RequestEncoder;
import io.synod.transport.client.RequestOutbox;
import io.synod.transport.driver.EmbeddedDriver;

/** Implements {@link MemberLinks} for one connection, over the Aeron channels that it shares with other connections. */
public final class AeronMemberLinks implements MemberLinks
{
    /**
     * A batch of this length fills one datagram on loopback. On Ethernet it is split into datagrams of equal length,
     * which UDP offload sends in one system call, regardless of the commands' lengths.
     */
    private static final int MAX_BATCH_LENGTH =
        (32 << 10) - EmbeddedDriver.DATA_HEADER_LENGTH - RequestEncoder.APPEND_HEAD_LENGTH;

    private final SharedChannels shared;
    /** Null for the main log. */
    private final LogRoute route;
    private final RequestEncoder[] outboxes = new RequestEncoder[Ballot.MAX_MEMBER_ID + 1];
    private int[] memberIds = {};
    private ClientIdentity identity;
    private long connectionId;
    private int commandsStreamId;
    /** Null if the connection has no stream of commands. */
    private Arrivals arrivals;
    private boolean isNew;
    private boolean isPolledAfterOffers;
    /** The membership that a member last reported; null until then. */
    private ClusterMembers reported;

    AeronMemberLinks(final SharedChannels shared, final LogRoute route)
    {
        this.shared = shared;
        this.route = route;
    }

    /**
     * Switches to a new connection id, which no member knows. Until {@link #settle} all links appear down, so that the
     * client reconnects even if other connections have reached the members meanwhile.
     */
    void use(
        final ClientIdentity newIdentity,
        final long newConnectionId,
        final int newCommandsStreamId,
        final Arrivals newArrivals)
    {
        arrivals = newArrivals;
        isNew = true;
        identity = newIdentity;
        connectionId = newConnectionId;
        commandsStreamId = newCommandsStreamId;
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
        return route == null ? shared.channels().link(memberId) : shared.channels().namedLink(memberId);
    }

    void pollAfterOffers()
    {
        isPolledAfterOffers = true;
    }

    void settle()
    {
        isNew = false;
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
        shared.directory().onReported(newMembers);
    }

    @Override
    public void replaced(final long formation)
    {
        if (route == null)
        {
            // A member reports the membership before the formation id, so the new cluster's membership is known here.
            shared.directory().replace(formation, reported);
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
            shared.directory().onFormation(formation);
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
        return shared.directory().wasReplaced();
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
        return shared.maxCommandLength();
    }

    @Override
    public int maxBatchLength(final int memberId)
    {
        // Batching makes commands wait for the next poll. If another thread drives the transport, they can be sent
        // without a poll, so batch only if that poll follows at once.
        return isPolledAfterOffers || shared.isDrivenByPolls() ?
            Math.min(MAX_BATCH_LENGTH, shared.maxCommandLength()) : 0;
    }

    @Override
    public boolean isUp(final int memberId)
    {
        return !isNew && link(memberId).isConnected() && (route == null || !route.hasFailed());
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
        return arrivals == null ? 0 : arrivals.datagrams(memberId);
    }

    @Override
    public long commandBytes(final int memberId)
    {
        return arrivals == null ? 0 : arrivals.commandBytes(memberId);
    }

    @Override
    public long quietNs(final int memberId)
    {
        return shared.channels().link(memberId).quietNs();
    }

    @Override
    public int sharers()
    {
        return shared.connections().count();
    }

    @Override
    public int creditWindow()
    {
        return shared.connections().window();
    }

    @Override
    public RequestOutbox outbox(final int memberId)
    {
        return outboxes[memberId];
    }

    @Override
    public boolean sendConnect(final int memberId)
    {
        final String channel = shared.channels().link(memberId).responseChannel();
        return channel != null &&
            outboxes[memberId].sendConnect(shared.channels().repliesStreamId(), commandsStreamId, channel);
    }
}
