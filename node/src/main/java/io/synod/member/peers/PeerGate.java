// SPDX-License-Identifier: Apache-2.0
package io.synod.member.peers;

import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;

import org.agrona.DirectBuffer;

import io.synod.member.membership.MembersFile;
import io.synod.protocol.ConfigException;
import io.synod.protocol.ConfigException.Prospect;
import io.synod.protocol.MemberSet;
import io.synod.quorum.CurrentMembership;
import io.synod.transport.AdmissionAdapter;
import io.synod.transport.FrameOrigin;
import io.synod.transport.FrameSink;
import io.synod.transport.HelloAdapter;
import io.synod.transport.MemberIdentity;
import io.synod.transport.NodeState;
import io.synod.transport.NodeStateChannel;

/**
 * Filters the frames from peers before any log sees them. It drops those of a peer below the {@link FeatureLevel}. It
 * also drops a peer's frames until that peer has said what it remembers of this node's directory, so that an outdated
 * directory never votes with a peer that knows better. Only for the replica thread, except where stated. Does not
 * allocate after construction.
 */
public final class PeerGate
{
    static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(2);

    private final NodeRecords records;
    private final DataVolume volume;
    private final long volumeId;
    private final int memberId;
    private final FrameOrigin origin;
    private final NodeStateChannel channel;
    private final LongConsumer mute;
    private final NodeState state = new NodeState();
    /** Null until the member takes part in the main log. */
    private CurrentMembership membership;
    /** The peers that this node has met. This and the following fields are {@link MemberSet}s. */
    private long met;
    private long checked;
    private long due;
    private long muted;
    private long refusedLately;
    private volatile long refused;
    private long roundNs;
    private long sentNs;
    private long announcedMark;
    private long announcedUncheckedNs;
    private int announcedFloor;
    /** The epoch of the membership for which the level was computed. */
    private int levelEpoch;

    /** {@code mute} receives the set of peers to which nothing may be sent. */
    public PeerGate(
        final NodeRecords records,
        final DataVolume volume,
        final MemberIdentity own,
        final FrameSink sink,
        final LongConsumer mute)
    {
        this.records = records;
        this.volume = volume;
        volumeId = volume.id();
        this.mute = mute;
        memberId = own.memberId();
        origin = new FrameOrigin(own);
        channel = new NodeStateChannel(own, records.digest, sink);
    }

    /** Any thread may call this. */
    public NodeRecords records()
    {
        return records;
    }

    /** The {@link MemberSet} of the peers that were refused lately for their release. Any thread may call this. */
    public long refused()
    {
        return refused;
    }

    /** Call this when the member starts to take part in the main log. */
    public void connect(final CurrentMembership main)
    {
        membership = main;
        updateLevel();
        // Ask for the check before the first heartbeat, or the answer would queue behind accepts that are then dropped.
        final long peers = main.peersOf(memberId);
        for (int peer = MemberSet.first(peers); peer != MemberSet.NOBODY; peer = MemberSet.next(peers, peer))
        {
            met |= records.digestOf(peer) != 0 ? MemberSet.of(peer) : 0;
        }
    }

    /**
     * Returns whether a frame may be passed to its log. Throws if the frame proves this directory to be outdated, or
     * shows that the cluster is not ready for this release.
     */
    public boolean admits(final DirectBuffer buffer, final int offset, final int length)
    {
        if (!origin.wrap(buffer, offset, length))
        {
            // The log rejects it, and counts the reason.
            return true;
        }
        final int peer = origin.senderId();
        final boolean isTooOld = origin.version() < records.level.get();
        if (origin.isForMainLog() && isTooOld != MemberSet.contains(muted, peer) &&
            (!isTooOld || isMember(peer, origin.digest())))
        {
            // An old member that still got frames would follow the logs, and serve data that it misreads.
            muted ^= MemberSet.of(peer);
            mute.accept(muted);
        }
        if (isTooOld)
        {
            refuse(peer, length);
            return false;
        }
        met = MemberSet.with(met, peer);
        if (origin.templateId() == NodeStateChannel.TEMPLATE_ID)
        {
            onStateFrame(buffer, offset, length);
            return false;
        }
        if (MemberSet.contains(checked, peer))
        {
            return true;
        }
        due = MemberSet.with(due, peer);
        return carriesNoVote();
    }

    /**
     * Members of the previous release still talk to a peer that is below their floor, and would pass it entries of this
     * node that it misreads. So this node stops, unless that would leave the cluster without a majority.
     */
    private void refuse(final int peer, final int length)
    {
        refusedLately = MemberSet.with(refusedLately, peer);
        if (records.level.floor() < FeatureLevel.PREVIOUS && origin.isForMainLog() && isMember(peer, origin.digest()) &&
            !isMajorityCurrent() && origin.isIntact(length))
        {
            throw new ConfigException(Prospect.LATER, "members: " + whyRefused(peer));
        }
    }

    private boolean isMajorityCurrent()
    {
        final long voters = membership.voters();
        int count = 0;
        for (int id = MemberSet.first(voters); id != MemberSet.NOBODY; id = MemberSet.next(voters, id))
        {
            count += id == memberId || versionOf(id) >= FeatureLevel.CURRENT ? 1 : 0;
        }
        return 2 * count > MemberSet.size(voters);
    }

    /** Says why a peer is refused, and what to do. Any thread may call this. */
    public String whyRefused(final int peer)
    {
        return "member " + peer + (records.level.isCurrent() ?
            " runs an outdated release, and the cluster has completed its upgrade: start that member with 2.0.0" :
            " runs a release before 1.1.0: upgrade every member to 1.1.0 first, or stop all members and start them " +
            "with 2.0.0") + ". See docs/operating/upgrades.md";
    }

    private boolean carriesNoVote()
    {
        return origin.isForMainLog() && (membership == null || origin.templateId() == HelloAdapter.TEMPLATE_ID ||
            AdmissionAdapter.takes(origin.templateId()));
    }

    private boolean isMember(final int peer, final long digest)
    {
        return membership != null && membership.digest(peer) == digest;
    }

    private void onStateFrame(final DirectBuffer buffer, final int offset, final int length)
    {
        if (!channel.read(buffer, offset, length, state))
        {
            return;
        }
        final int peer = state.senderId;
        if (state.recordedDigest == records.digest)
        {
            records.check(peer, state.recordedMark);
        }
        else if (membership == null)
        {
            volume.checkPredecessor(peer, state.recordedVolume);
        }
        if (state.wantsAnswer || !MemberSet.contains(checked, peer))
        {
            due = MemberSet.with(due, peer);
        }
        checked = MemberSet.with(checked, peer);
        if (isMember(peer, state.senderDigest))
        {
            records.record(peer, state.senderDigest, state.mark);
            // A newer membership may have a member that this node does not know, and that has not been upgraded.
            if (state.epoch <= membership.epoch())
            {
                recordVersion(peer, origin.version());
            }
            records.recordVolume(peer, state.volume);
            records.level.raiseTo(state.featureLevel);
            records.unchecked.merge(state.doubtThroughNs, state.doubtEndNs, state.doubtLagNs);
        }
    }

    private void recordVersion(final int peer, final int version)
    {
        if (version != records.versionOf(peer))
        {
            records.recordVersion(peer, version);
            updateLevel();
        }
    }

    private void updateLevel()
    {
        int lowest = FeatureLevel.CURRENT;
        final long peers = MemberSet.without(membership.get().members(), memberId);
        for (int peer = MemberSet.first(peers); peer != MemberSet.NOBODY; peer = MemberSet.next(peers, peer))
        {
            // A member that was absent when the cluster formed has no data, and is checked when it first arrives.
            if (membership.digest(peer) != MembersFile.NOT_MET)
            {
                lowest = Math.min(lowest, versionOf(peer));
            }
        }
        levelEpoch = membership.epoch();
        records.level.raiseTo(lowest);
    }

    /** The version that a member's current incarnation is known to have reached; 0 if it has not been heard. */
    private int versionOf(final int peer)
    {
        return isMember(peer, records.digestOf(peer)) ? records.versionOf(peer) : 0;
    }

    /** Sends the states that are due, and returns their number. {@code isActive}: whether the node may have voted. */
    public int work(final long nowNs, final boolean isActive)
    {
        if (isActive)
        {
            records.onActive();
        }
        if (membership == null)
        {
            refused = refusedLately;
            roundNs = nowNs - INTERVAL_NS;
            sentNs = nowNs - RETRY_NS;
            return 0;
        }
        if (membership.epoch() != levelEpoch)
        {
            updateLevel();
        }
        if (nowNs - roundNs >= INTERVAL_NS)
        {
            roundNs = nowNs;
            refused = refusedLately;
            refusedLately = MemberSet.EMPTY;
            due |= membership.peersOf(memberId) & met;
        }
        if (records.mark() != announcedMark || records.unchecked.throughNs() - announcedUncheckedNs > INTERVAL_NS ||
            records.level.floor() != announcedFloor)
        {
            announcedFloor = records.level.floor();
            announcedMark = records.mark();
            announcedUncheckedNs = records.unchecked.throughNs();
            due |= membership.peersOf(memberId) & met;
        }
        return due == MemberSet.EMPTY || nowNs - sentNs < RETRY_NS ? 0 : sendDue(nowNs);
    }

    private int sendDue(final long nowNs)
    {
        sentNs = nowNs;
        int count = 0;
        for (int peer = MemberSet.first(due); peer != MemberSet.NOBODY; peer = MemberSet.next(due, peer))
        {
            count += sendTo(peer) ? 1 : 0;
        }
        // Nothing is lost under back pressure: a peer that needs a state keeps asking.
        due = MemberSet.EMPTY;
        return count;
    }

    private boolean sendTo(final int peer)
    {
        state.epoch = membership.epoch();
        state.wantsAnswer = !MemberSet.contains(checked, peer);
        // The peer must keep its record until this node has been checked against it.
        state.mark = state.wantsAnswer ? 0 : records.mark();
        state.recordedDigest = records.digestOf(peer);
        state.recordedMark = records.markOf(peer);
        state.volume = volumeId;
        state.recordedVolume = records.volumeOf(peer);
        state.featureLevel = records.level.floor();
        state.doubtThroughNs = records.unchecked.throughNs();
        state.doubtEndNs = records.unchecked.endNs();
        state.doubtLagNs = records.unchecked.lagNs();
        return channel.send(peer, state);
    }
}
