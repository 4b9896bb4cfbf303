// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

import io.synod.client.ClientCore;
import io.synod.client.MemberLinks;
import io.synod.client.Members;
import io.synod.simulator.environment.SimStream;
import io.synod.simulator.plan.SimRandom;
import io.synod.transport.FrameError;
import io.synod.transport.client.ClientIdentity;
import io.synod.transport.client.CommandsAdapter;
import io.synod.transport.client.CommandsInbox;
import io.synod.transport.client.ReplyAdapter;
import io.synod.transport.client.ReplyInbox;
import io.synod.transport.client.RequestEncoder;
import io.synod.transport.client.RequestOutbox;

/** The links from one client instance to all members. */
public final class SimLinks implements MemberLinks
{
    static final String RESPONSE_CHANNEL = "aeron:udp?endpoint=localhost:1";
    /**
     * The batch limit in bytes, enough for a few commands. Only one client in four uses batching, because unbatched
     * commands test more: they fill more slots, so members have more chances to disagree.
     */
    private static final int BATCH_LENGTH = 128;

    /** A subscriber's flow-control window. It is small, so that credit runs out often. */
    private static final int CREDIT_WINDOW = 1024;

    private final SimCluster cluster;
    private final long connectionId;
    private final ClientIdentity identity;
    private final boolean isNamedLog;
    private final int[] memberIds;
    private final List<SimLink> links = new ArrayList<>();
    private final List<RequestOutbox> outboxes = new ArrayList<>();
    private ReplyAdapter replies;
    private CommandsAdapter commands;
    private int ownMemberId = Members.NOBODY;

    SimLinks(final SimClients clients, final SimRandom random, final long connectionId)
    {
        cluster = clients.cluster;
        final List<SimMember> members = cluster.members;
        this.connectionId = connectionId;
        identity = members.get(0).clientSide.identity;
        isNamedLog = identity.groupId() != 0;
        memberIds = IntStream.range(0, members.size()).toArray();
        for (int i = 0; i < memberIds.length; i++)
        {
            final SimLink link =
                new SimLink(clients.options, clients.events, random, members.get(i).clientSide, connectionId);
            links.add(link);
            outboxes.add(new RequestEncoder(identity, i, connectionId, link::sendRequest));
        }
    }

    /**
     * Puts some clients inside a member, and returns that member or {@link Members#NOBODY}. Such a client has a fast
     * link to its member, and dies with it. Runs are short, so it mostly starts where it can be acknowledged: in a
     * running follower that decides early.
     */
    public int drawOwnMember(final SimRandom random)
    {
        if (random.chance(cluster.options.hasEarlyDecisions() ? 0.8 : 0.2))
        {
            final int[] followers = cluster.members.stream()
                .filter(member -> member.isAlive() && !member.leads()).mapToInt(member -> member.memberId).toArray();
            ownMemberId = random.pick(followers.length > 0 && random.chance(0.9) ? followers : memberIds);
            links.get(ownMemberId).isLocal = true;
        }
        return ownMemberId;
    }

    /** A client inside a member works right after its offers, and so times them although its polls are rare. */
    public void afterOffers(final ClientCore core)
    {
        if (ownMemberId != Members.NOBODY)
        {
            core.work();
        }
    }

    boolean hasOwnMemberCrashed()
    {
        return ownMemberId != Members.NOBODY && links.get(ownMemberId).hasMemberCrashed;
    }

    @Override
    public int[] memberIds()
    {
        return memberIds;
    }

    @Override
    public boolean isNamedLog()
    {
        return isNamedLog;
    }

    @Override
    public int creditWindow()
    {
        return CREDIT_WINDOW;
    }

    @Override
    public int maxCommandLength()
    {
        return Integer.MAX_VALUE;
    }

    @Override
    public int maxBatchLength(final int memberId)
    {
        return (connectionId & 3) == 0 ? BATCH_LENGTH : 0;
    }

    @Override
    public boolean isUp(final int memberId)
    {
        return links.get(memberId).isUp();
    }

    @Override
    public RequestOutbox outbox(final int memberId)
    {
        return outboxes.get(memberId);
    }

    @Override
    public boolean sendConnect(final int memberId)
    {
        return outboxes.get(memberId)
            .sendConnect((int)connectionId, (int)connectionId, RESPONSE_CHANNEL);
    }

    public void deliverRepliesTo(final ReplyInbox inbox)
    {
        replies = new ReplyAdapter(identity, connectionId, inbox);
    }

    public void deliverCommandsTo(final CommandsInbox inbox)
    {
        commands = new CommandsAdapter(identity, connectionId, inbox);
    }

    public SimLink link(final int memberId)
    {
        return links.get(memberId);
    }

    public void pollReplies()
    {
        // The responses of the client's own member come first, because they have had the shortest way.
        for (int i = 0; i < links.size(); i++)
        {
            links.get((Math.max(0, ownMemberId) + i) % links.size()).pollReplies(this::onReply);
        }
    }

    private boolean onReply(final SimStream.Frame frame)
    {
        final long acceptedBefore = replies.count(FrameError.NONE);
        replies.onFrame(frame.bytes(), 0, frame.bytes().capacity());
        frame.checkAccepted(replies.count(FrameError.NONE) - acceptedBefore);
        return true;
    }

    public void pollCommands()
    {
        links.forEach(link -> link.pollCommands(this::onCommands));
    }

    private boolean onCommands(final SimStream.Frame frame)
    {
        final long acceptedBefore = commands.count(FrameError.NONE);
        final boolean isTaken = commands.onFrame(frame.bytes(), 0, frame.bytes().capacity());
        if (isTaken)
        {
            frame.checkAccepted(commands.count(FrameError.NONE) - acceptedBefore);
        }
        return isTaken;
    }

    public String describe(final Members known)
    {
        final StringBuilder text = new StringBuilder(" members");
        for (int i = 0; i < memberIds.length; i++)
        {
            text.append(known.isServing(i) ? " serving " : isUp(i) ? " up " : " down ").append(i);
            text.append(links.get(i).describe());
        }
        return text.toString();
    }

    public void crash()
    {
        links.forEach(SimLink::crash);
    }

    public void calm()
    {
        links.forEach(SimLink::calm);
    }
}
