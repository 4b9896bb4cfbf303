// SPDX-License-Identifier: Apache-2.0
package io.synod.member;

import java.util.concurrent.CountDownLatch;

import org.agrona.DirectBuffer;

import io.synod.applier.ApplierMailbox;
import io.synod.journal.MappedJournal;
import io.synod.member.clients.Audit;
import io.synod.member.config.LogLevel;
import io.synod.member.config.MemberConfig;
import io.synod.member.membership.BootstrapSenders;
import io.synod.member.membership.StartupPhase;
import io.synod.member.storage.InlineSync;
import io.synod.protocol.MemberSet;
import io.synod.protocol.Role;
import io.synod.role.Pulses;
import io.synod.role.StandingLinks;
import io.synod.runtime.FlightEvents;
import io.synod.transport.AdmissionAdapter;
import io.synod.transport.Admissions;
import io.synod.transport.HelloAdapter;
import io.synod.transport.HelloInbox;
import io.synod.transport.PeerAdapter;
import io.synod.transport.RunningClusterCheck;

/**
 * Performs a member's work on the media driver's thread, one iteration at a time. At the first startup it forms the
 * cluster with the other members, and then it runs the replica. Do not call it again after an exception, because an
 * iteration may be half done.
 */
public final class MemberDuty
{
    /** Accepts hellos from any member id: the cluster may have more members than this one is configured with. */
    private static final long ANY_MEMBER = -1;

    private final Member member;
    private final MappedJournal journal;
    private final MemberConfig config;
    private final StartupPhase startup;
    private final BootstrapSenders senders;
    private final ApplierMailbox mailbox;
    private final RunningClusterCheck runningCluster;
    private final InlineSync forces;
    private final CountDownLatch takingPart = new CountDownLatch(1);
    private final CountDownLatch left = new CountDownLatch(1);
    private volatile boolean isLeaving;
    private final boolean isFirstStart;
    private volatile long membersNotMet;
    /** Negative until the member participates. */
    private volatile long slotsAtStart = -1;
    private boolean hasBegunLeaving;
    private boolean isHandingOver;
    private boolean hasForced;
    private long leaveDeadlineNs;
    /** Null until the cluster is formed. */
    private ReplicaState state;
    /** Both adapters pass frames to {@link #startup} until the cluster forms, and then to the membership manager. */
    private HelloAdapter hellos;
    private AdmissionAdapter admissions;
    /** Null for log 0. */
    private StandingLinks standing;
    /** Null except for log 0 of a node with named logs. */
    private Pulses graceSource;

    MemberDuty(
        final Member member,
        final StartupPhase startup,
        final BootstrapSenders senders,
        final ApplierMailbox mailbox)
    {
        this.member = member;
        config = member.config();
        journal = member.journal();
        this.startup = startup;
        this.senders = senders;
        this.mailbox = mailbox;
        journal.syncer().measure(ns ->
        {
            member.metrics().forceTimes().add(ns, 1);
            FlightEvents.forced(ns);
        });
        forces = new InlineSync(journal.syncer()::tryForce, member.syncer()::wake, config.environment());
        membersNotMet = MemberSet.without(config.members().members(), config.memberId());
        isFirstStart = !startup.isFormed();
        runningCluster = new RunningClusterCheck(config.peerIdentity());
        routeBootstrapFrames(startup, startup);
    }

    /** One iteration before the member participates: contacts the peers, then replays the journal. May block. */
    public void begin(final long nowNs)
    {
        startup.work(nowNs);
        form();
    }

    /** The first half of an iteration, after frames from peers and before frames from clients. */
    public int prepare(final long nowNs)
    {
        return startup.work(nowNs) + (state == null ? 0 : state.onDurable());
    }

    /** The second half of an iteration: runs the replica and sends responses. */
    public int doWork(final long nowNs)
    {
        final int workCount = state == null ? form() : state.work(nowNs) + member.links().work();
        if (isLeaving)
        {
            leave(nowNs);
        }
        return workCount;
    }

    /**
     * Lets the node's pulses (heartbeats that all its logs share) replace this log's own heartbeats while the log is
     * idle. Call this before the first iteration.
     */
    public void enableStandingHeartbeats(final StandingLinks newStanding)
    {
        standing = newStanding;
    }

    /** Gives log 0 the timeouts that named logs have during an overload. */
    public void useGraceOf(final Pulses pulses)
    {
        graceSource = pulses;
        if (state != null)
        {
            state.useGraceOf(pulses);
        }
    }

    /** Returns how long the member may sleep after an idle iteration; see {@code Replica.restNs}. */
    public long restNs()
    {
        return state == null || isLeaving ? 0 : state.restNs();
    }

    /** The number of entries that this member has proposed and that are not decided; 0 unless it leads. */
    public long undecidedSlots()
    {
        return isLeader() ? state.undecidedSlots() : 0;
    }

    /** Whether the last iteration involved more than heartbeats: entries, queries, snapshots or a missing leader. */
    public boolean isActive()
    {
        return state == null || isLeaving || state.isActive();
    }

    public long tailPosition()
    {
        return journal.tailPosition();
    }

    /**
     * Syncs the journal on this thread if {@code isIdle}, which means that the member had no work and the media driver
     * had little. Returns 0 if it did not sync.
     */
    public int force(final boolean isIdle)
    {
        if (hasForced)
        {
            // Store the position of the previous fsync in the journal's mark file. This was postponed until the media
            // driver had sent the vote that waited for that fsync.
            journal.syncer().tryMark();
        }
        final boolean isForced = journal.durablePosition() >= journal.tailPosition();
        if (!isForced && state != null && state.isOverlapping())
        {
            forces.onOverlap();
        }
        hasForced = forces.work(isForced, isIdle, state != null && state.needsVotes());
        return hasForced ? 1 : 0;
    }

    private int form()
    {
        if (startup.isFormed())
        {
            state = new ReplicaState(member, startup.members(), senders, mailbox);
            state.membership.takeOrdersFrom(member.control());
            routeBootstrapFrames(state.membership, state.membership);
            if (standing != null)
            {
                state.enableStandingHeartbeats(standing);
            }
            state.useGraceOf(graceSource);
            slotsAtStart = state.lastSlot();
            membersNotMet = 0;
            takingPart.countDown();
            return 1;
        }
        final long missing = startup.missing();
        // Formation can be incomplete although no member is missing: some member may still know a peer by the peer's
        // old data directory. Keep reporting the previous set while that lasts.
        if (missing != MemberSet.EMPTY)
        {
            membersNotMet = missing;
        }
        return 0;
    }

    private void routeBootstrapFrames(final HelloInbox helloInbox, final Admissions admissionInbox)
    {
        hellos = new HelloAdapter(config.peerIdentity(), ANY_MEMBER, helloInbox);
        admissions = new AdmissionAdapter(config.peerIdentity(), admissionInbox);
    }

    public void onPeerFrame(final DirectBuffer buffer, final int offset, final int length)
    {
        final int templateId = PeerAdapter.templateId(buffer, offset, length);
        if (templateId == HelloAdapter.TEMPLATE_ID)
        {
            hellos.onFrame(buffer, offset, length);
        }
        else if (AdmissionAdapter.takes(templateId))
        {
            admissions.onFrame(buffer, offset, length);
        }
        else if (state != null)
        {
            state.onPeerFrame(templateId, buffer, offset, length);
        }
        else
        {
            final int senderId = runningCluster.senderOf(buffer, offset, length);
            if (senderId != MemberSet.NOBODY)
            {
                startup.onNeighbour(senderId);
            }
        }
    }

    /** Handles a request, once the member participates. Returns false if the frame must be delivered again later. */
    public boolean onClientFrame(final DirectBuffer buffer, final int offset, final int length)
    {
        return state.onClientFrame(buffer, offset, length);
    }

    private void leave(final long nowNs)
    {
        if (!hasBegunLeaving)
        {
            hasBegunLeaving = true;
            leaveDeadlineNs = nowNs + config.replica().timing().handOverTimeoutNs();
            isHandingOver = isLeader() && state.handOver();
        }
        if (!isLeader() || nowNs - leaveDeadlineNs >= 0 || !(isHandingOver || state.checkIsTakingLastSnapshot()))
        {
            left.countDown();
        }
    }

    private boolean isLeader()
    {
        return state != null && state.role() == Role.LEADER;
    }

    /** The current log level. Any thread may call this. */
    public LogLevel logLevel()
    {
        return member.options().logLevel();
    }

    /** Call this after the last iteration. Releases the threads that wait for this member. */
    public void onClose()
    {
        takingPart.countDown();
        left.countDown();
        if (takesPart())
        {
            state.history.close();
        }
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

    /** A latch that opens when the member starts to participate, or is closed. */
    public CountDownLatch takingPart()
    {
        return takingPart;
    }

    /** Whether the cluster had not formed when this member started, so that it must contact the others first. */
    public boolean isFirstStart()
    {
        return isFirstStart;
    }

    /** The queue of audit log lines, for administrative requests and denials. */
    public Audit audit()
    {
        return member.links().audit;
    }

    /** The set of members that have not been heard from yet; empty once this member participates. */
    public long membersNotMet()
    {
        return membersNotMet;
    }

    /** The journal's last slot when the member began to participate; 0 if it was empty or has not been read yet. */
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
