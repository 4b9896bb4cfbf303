// SPDX-License-Identifier: Apache-2.0
package io.synod.member;

import java.util.concurrent.CountDownLatch;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.SystemNanoClock;

import io.synod.flight.FlightEvents;
import io.synod.hosting.ApplierMailbox;
import io.synod.protocol.MemberSet;
import io.synod.protocol.Role;
import io.synod.role.StandingLinks;
import io.synod.transport.AdmissionAdapter;
import io.synod.transport.Admissions;
import io.synod.transport.DigestAdapter;
import io.synod.transport.GreetingAdapter;
import io.synod.transport.Greetings;
import io.synod.transport.NeighbourCheck;
import io.synod.transport.PeerAdapter;
import io.synod.transport.SnapshotAdapter;

/**
 * The work of a member on the media driver's thread. At the first start it forms the cluster with the other members;
 * then the replica works. After an exception it must not be called again, because a step may be half done.
 */
public final class MemberDuty
{
    /** Greetings are taken from members of any id: the cluster may have more than this one was told of. */
    private static final long ANYBODY = -1;

    private final Member member;
    private final MemberConfig config;
    private final Beginning beginning;
    private final StrangerMessages strangers;
    private final AdmissionAdapter admissions;
    private final ApplierMailbox mailbox;
    private final GreetingAdapter greetings;
    private final NeighbourCheck neighbours;
    private final IdleForces forces;
    private final CountDownLatch takingPart = new CountDownLatch(1);
    private final CountDownLatch left = new CountDownLatch(1);
    private volatile boolean isLeaving;
    private final boolean isFirstStart;
    private volatile long membersNotMet;
    /** Less than 0 until the member takes part. */
    private volatile long slotsAtStart = -1;
    private boolean isHandingOver;
    private boolean hasForced;
    private long leaveDeadlineNs;
    /** Null until the cluster is formed. */
    private ReplicaState state;
    /** Null for log 0. */
    private StandingLinks standing;

    MemberDuty(
        final Member member,
        final Beginning beginning,
        final StrangerMessages strangers,
        final ApplierMailbox mailbox)
    {
        this.member = member;
        config = member.config;
        this.beginning = beginning;
        this.strangers = strangers;
        this.mailbox = mailbox;
        member.journal.syncer().measure(ns ->
        {
            member.metrics.forceTimes().add(ns, 1);
            FlightEvents.forced(ns);
        });
        forces = new IdleForces(member.journal.syncer()::tryForce, member.syncer()::wake, SystemNanoClock.INSTANCE);
        membersNotMet = MemberSet.without(config.members().members(), config.memberId());
        isFirstStart = !beginning.isFormed();
        neighbours = new NeighbourCheck(config.peerIdentity());
        greetings = new GreetingAdapter(config.peerIdentity(), ANYBODY,
            (from, digest, wantsAnswer, origin, known) ->
                greeted().onHello(from, digest, wantsAnswer, origin, known));
        admissions = new AdmissionAdapter(config.peerIdentity(), new AdmissionsNow());
    }

    /** A step before the member takes part: meets the others and then replays the journal. May wait for the disk. */
    public void begin(final long nowNs)
    {
        beginning.work(nowNs);
        form();
    }

    /** The first half of a step, after the frames of peers and before those of clients. */
    public int prepare(final long nowNs)
    {
        return beginning.work(nowNs) + (state == null ? 0 : state.onDurable());
    }

    /**
     * The second half of a step: does the work of the replica, and sends responses. {@code timeNs} is the wall clock in
     * nanoseconds since 1970, for replicated time.
     */
    public int doWork(final long nowNs, final long timeNs)
    {
        final int workCount = state == null ? form() : state.work(nowNs, timeNs) + member.links.work();
        if (isLeaving)
        {
            leave(nowNs);
        }
        return workCount;
    }

    /** Lets pulses stand in for unchanged heartbeats. Call this before the first step. */
    public void stand(final StandingLinks newStanding)
    {
        standing = newStanding;
    }

    /** After a step without work: for how long no step is needed, as in {@code Replica.restNs}. */
    public long restNs()
    {
        return state == null || isLeaving ? 0 : state.restNs();
    }

    /** The number of entries that this member has proposed and that are not decided; 0 unless it leads. */
    public long undecidedSlots()
    {
        return isLeader() ? state.undecidedSlots() : 0;
    }

    /** Whether the last step had more to do than heartbeats: entries, queries, snapshots or a missing leader. */
    public boolean isActive()
    {
        return state == null || isLeaving || state.isActive();
    }

    /** The end of the journal. */
    public long tailPosition()
    {
        return member.journal.tailPosition();
    }

    /** Forces the journal if this member had no work and the media driver little. Returns 0 if nothing was forced. */
    public int force(final boolean isIdle)
    {
        if (hasForced)
        {
            // The media driver has sent the vote meanwhile.
            member.journal.syncer().tryMark();
        }
        final boolean isForced = member.journal.durablePosition() >= member.journal.tailPosition();
        hasForced = forces.work(isForced, isIdle, state != null && state.needsVotes());
        return hasForced ? 1 : 0;
    }

    private int form()
    {
        if (beginning.isFormed())
        {
            state = new ReplicaState(member, beginning.members(), strangers, mailbox);
            state.membership.obey(member.metrics.control());
            if (standing != null)
            {
                state.stand(standing);
            }
            slotsAtStart = state.lastSlot();
            membersNotMet = 0;
            takingPart.countDown();
            return 1;
        }
        final long missing = beginning.missing();
        // If all are met but the cluster is not formed, one member knows another by an older directory, and tells it
        // so. Keep the last members that were missing.
        if (missing != MemberSet.EMPTY)
        {
            membersNotMet = missing;
        }
        return 0;
    }

    private Greetings greeted()
    {
        return state == null ? beginning : state.membership;
    }

    /** Takes a frame of a peer. */
    public void onPeerFrame(final DirectBuffer buffer, final int offset, final int length)
    {
        final int templateId = PeerAdapter.templateId(buffer, offset, length);
        if (templateId == GreetingAdapter.TEMPLATE_ID)
        {
            greetings.onFrame(buffer, offset, length);
        }
        else if (AdmissionAdapter.takes(templateId))
        {
            admissions.onFrame(buffer, offset, length);
        }
        else if (state != null && templateId == DigestAdapter.TEMPLATE_ID)
        {
            state.onDigestFrame(buffer, offset, length);
        }
        else if (state != null && SnapshotAdapter.takes(templateId))
        {
            state.onSnapshotFrame(buffer, offset, length);
        }
        else if (state != null)
        {
            state.onPeerFrame(buffer, offset, length);
        }
        else
        {
            final int speaker = neighbours.speakerOf(buffer, offset, length);
            if (speaker != MemberSet.NOBODY)
            {
                beginning.onNeighbour(speaker);
            }
        }
    }

    /** Passes admissions to the part that is in charge of them now. */
    private final class AdmissionsNow implements Admissions
    {
        @Override
        public void onApplication(
            final int from, final long incarnationDigest, final String address, final boolean autoReplace)
        {
            if (state != null)
            {
                state.membership.onApplication(from, incarnationDigest, address, autoReplace);
            }
        }

        @Override
        public void onAdmission(
            final int from, final long fromSlot, final long formation, final DirectBuffer description)
        {
            if (state != null)
            {
                state.membership.onAdmission(from, fromSlot, formation, description);
            }
            else
            {
                beginning.onAdmission(from, fromSlot, formation, description);
            }
        }
    }

    /** Takes a request, once the member takes part. Returns false if the frame must be passed again later. */
    public boolean onClientFrame(final DirectBuffer buffer, final int offset, final int length)
    {
        return state.onClientFrame(buffer, offset, length);
    }

    private void leave(final long nowNs)
    {
        if (!isHandingOver)
        {
            isHandingOver = true;
            leaveDeadlineNs = nowNs + config.replica().timing().handOverTimeoutNs();
            if (!isLeader() || !state.handOver())
            {
                left.countDown();
            }
        }
        else if (!isLeader() || nowNs - leaveDeadlineNs >= 0)
        {
            left.countDown();
        }
    }

    private boolean isLeader()
    {
        return state != null && state.role() == Role.LEADER;
    }

    /** The current log level. For any thread. */
    public LogLevel logLevel()
    {
        return member.options().logLevel();
    }

    /** Call this when no step follows: releases the threads that wait for this member. */
    public void onClose()
    {
        takingPart.countDown();
        left.countDown();
    }

    // Called by other threads.

    /**
     * Asks the member to hand over leadership, if it leads, before it is closed. The latch opens when it no longer
     * leads, or has given up.
     */
    public CountDownLatch startLeaving()
    {
        isLeaving = true;
        return left;
    }

    /** A latch that opens when the member takes part, or is closed. */
    public CountDownLatch takingPart()
    {
        return takingPart;
    }

    /** Whether the cluster was not formed yet when this member started, so that it has to meet the others first. */
    public boolean isFirstStart()
    {
        return isFirstStart;
    }

    /** Who has administered this member, and who was refused. */
    public Audit audit()
    {
        return member.links.audit;
    }

    /** The set of members that have not been heard yet; empty once this member takes part. */
    public long membersNotMet()
    {
        return membersNotMet;
    }

    /** The last slot in the journal when the member began to take part; 0 if it was empty or is not read yet. */
    public long slotsAtStart()
    {
        return Math.max(0, slotsAtStart);
    }

    /** Whether the member has read its journal and knows its peers. Stays true after it is closed. */
    public boolean takesPart()
    {
        return slotsAtStart >= 0;
    }
}
