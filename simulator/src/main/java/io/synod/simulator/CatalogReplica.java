// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.SynodException;
import io.synod.catalog.Replicas;
import io.synod.catalog.Roll;
import io.synod.failure.Reason;
import io.synod.memory.Memberships;
import io.synod.memory.MemoryJournal;
import io.synod.protocol.Heartbeat;
import io.synod.protocol.MemberSet;
import io.synod.protocol.Role;
import io.synod.protocol.Slot;
import io.synod.quorum.Group;
import io.synod.quorum.Membership;
import io.synod.quorum.Quorum;
import io.synod.replica.Replica;
import io.synod.replica.ReplicaConfig;
import io.synod.replica.ReplicaView;
import io.synod.role.Limits;
import io.synod.session.LogState;
import io.synod.transport.MemberIdentity;
import io.synod.transport.PeerAdapter;
import io.synod.transport.PeerEncoder;
import io.synod.transport.PeerIdentity;
import io.synod.transport.client.MemberOrder;

/**
 * One directory of a named log in a {@link CatalogRun}, with the production replica while its node runs. Forming and
 * joining, which use files in production, are modelled: the replicas look at each other over working links.
 */
final class CatalogReplica
{
    private static final Limits LIMITS = new Limits(16, 1 << 16, 1 << 15, 1 << 14, 256, 4, 16, 16);

    /** A proposal that waits to be decided: a command by its sequence, anything else by its slot. */
    private record Proposed(long ballot, long slot, long sequence, CompletableFuture<Long> decided)
    {
    }

    final int id;
    /** Identifies the directory. */
    final long digest;
    private final CatalogRun run;
    private final CatalogNode node;
    boolean isJoining;
    long founders;
    boolean leadsFirst;
    /** Identifies the log that was formed, of which there must be only one for an id. */
    long formation;
    /** The durable membership; null until the replica has founded or joined the log. */
    private DirectBuffer description;
    private long fromSlot;
    MemoryJournal journal = new MemoryJournal();
    private int durableRecords;

    /** Null unless it takes part. */
    Replica replica;
    private ReplicaView view;
    private PeerAdapter adapter;
    private final List<Proposed> proposed = new ArrayList<>();
    private String fault;
    private boolean isRemoved;
    private boolean isSyncing;
    private long sessionBallot;
    private long sessionId;
    private long requestId;

    CatalogReplica(final CatalogRun run, final CatalogNode node, final int id, final long digest)
    {
        this.run = run;
        this.node = node;
        this.id = id;
        this.digest = digest;
    }

    Replicas.Local local()
    {
        final Membership durable = description == null ? null : Group.membershipIn(description);
        long heard = MemberSet.of(node.id);
        for (int peer = 0; replica != null && peer < CatalogRun.MAX_NODES; peer++)
        {
            heard |= peer != node.id && view.isHeard(peer) ? MemberSet.of(peer) : MemberSet.EMPTY;
        }
        return new Replicas.Local(false, isJoining, founders,
            durable == null ? Roll.NONE : new Roll(durable.epoch(), durable.voters(), durable.learners()),
            leads(), heard, fault, isRemoved);
    }

    boolean leads()
    {
        return replica != null && replica.role() == Role.LEADER;
    }

    /** Stops the replica. The journal keeps what was synced, and by chance some more. */
    void close()
    {
        durableRecords = run.random.between(durableRecords, journal.records().size());
        journal = MemoryJournal.afterCrash(journal, durableRecords, record -> {});
        replica = null;
        fault = null;
        isRemoved = false;
        isSyncing = false;
        sessionBallot = 0;
        settle();
    }

    private void stop(final String cause, final boolean wasRemoved)
    {
        close();
        fault = cause;
        isRemoved = wasRemoved;
    }

    void tick()
    {
        if (fault == null && description == null)
        {
            begin();
        }
        if (fault == null && description != null && replica == null)
        {
            start();
        }
        if (replica != null)
        {
            work();
        }
    }

    private void begin()
    {
        final long[] digests = new long[Long.SIZE];
        long waiting = MemberSet.EMPTY;
        for (int peer = 0; peer < CatalogRun.MAX_NODES; peer++)
        {
            final CatalogReplica other =
                isJoining || MemberSet.contains(founders, peer) ? run.reach(node.id, peer, id) : null;
            if (other != null && other.replica != null)
            {
                meet(other);
                if (description != null || fault != null)
                {
                    return;
                }
            }
            else if (other != null && other.isWaiting() && !other.isJoining && other.founders == founders)
            {
                waiting = MemberSet.with(waiting, peer);
                digests[peer] = other.digest;
            }
        }
        if (!isJoining && waiting == founders && MemberSet.first(founders) == node.id)
        {
            description = Memberships.describe(
                new Membership(1, founders, MemberSet.EMPTY, Quorum.majority(MemberSet.size(founders))), digests);
            fromSlot = Slot.NONE;
            formation = digest;
            run.checker.onFormed(id, formation, new Group(description, fromSlot));
        }
    }

    private boolean isWaiting()
    {
        return description == null && fault == null;
    }

    private void meet(final CatalogReplica member)
    {
        final Group group = member.view.group();
        if (group.membership().isMember(node.id) && group.digest(node.id) == digest)
        {
            description = group.description();
            fromSlot = group.fromSlot();
            formation = member.formation;
        }
        else if (!isJoining)
        {
            stop("the log was formed with another directory", false);
        }
    }

    private void start()
    {
        final Group group = new Group(description, fromSlot);
        final PeerIdentity identity = new PeerIdentity(new MemberIdentity(1, id, node.id), group);
        final PeerEncoder encoder = new PeerEncoder(identity, (to, head, headLength, body, offset, length) ->
        {
            final UnsafeBuffer frame = new UnsafeBuffer(new byte[headLength + length]);
            frame.putBytes(0, head, 0, headLength);
            frame.putBytes(headLength, body, offset, length);
            run.send(node.id, to, id, frame);
            return true;
        });
        replica = new Replica(
            ReplicaConfig.defaults(node.id, group.membership()).withLimits(LIMITS).withSeed(run.random.nextLong()),
            group, journal, encoder, LogState.EMPTY);
        replica.treatDemotionsAsRemovals();
        view = replica.view();
        adapter = new PeerAdapter(identity, replica.inbox());
        if (leadsFirst)
        {
            leadsFirst = false;
            work();
            replica.campaign();
        }
    }

    void onFrame(final DirectBuffer frame)
    {
        if (replica != null)
        {
            adapter.onFrame(frame, 0, frame.capacity());
            work();
        }
    }

    private void work()
    {
        replica.doWork(run.events.nowNs(), run.events.nowNs());
        sync();
        settle();
        final Group group = view.group();
        run.checker.onMembership(id, formation, group);
        if (leads() && view.hasDecidedOwn() && sessionBallot != replica.leaderBallot())
        {
            sessionId = replica.openSession();
            sessionBallot = sessionId > 0 ? replica.leaderBallot() : 0;
            requestId = 0;
        }
        if (view.checkDismissed())
        {
            stop("removed", true);
        }
        else if (!view.isRemoved() && view.markedThrough() >= group.fromSlot() &&
            view.durablePosition() >= view.markPosition())
        {
            description = group.description();
            fromSlot = group.fromSlot();
        }
    }

    private void sync()
    {
        if (isSyncing || durableRecords == journal.records().size())
        {
            return;
        }
        isSyncing = true;
        final Replica syncing = replica;
        final int records = journal.records().size();
        final long position = journal.tailPosition();
        run.events.after(run.random.exponential(1_000_000), () ->
        {
            if (syncing.equals(replica))
            {
                isSyncing = false;
                durableRecords = records;
                replica.onDurable(position);
                work();
            }
        });
    }

    /** Appends a command, or a barrier if it is null. The future has the last sequence up to it; null if refused. */
    CompletableFuture<Long> propose(final byte[] command)
    {
        if (!leads() || sessionBallot != replica.leaderBallot() || replica.decidedThrough() < sessionId)
        {
            return null;
        }
        final long result = command == null ?
            replica.tick() : replica.offer(sessionId, requestId + 1, new UnsafeBuffer(command), 0, command.length);
        if (result <= 0)
        {
            return null;
        }
        requestId += command == null ? 0 : 1;
        final CompletableFuture<Long> decided = new CompletableFuture<>();
        proposed.add(new Proposed(sessionBallot, command == null ? result : 0, command == null ? 0 : result, decided));
        work();
        return decided;
    }

    private void settle()
    {
        while (!proposed.isEmpty())
        {
            final Proposed first = proposed.get(0);
            if (!leads() || replica.leaderBallot() != first.ballot())
            {
                proposed.remove(0).decided().completeExceptionally(
                    new SynodException(Reason.UNKNOWN_OUTCOME, "the leader has changed"));
            }
            else if (replica.decidedThrough() >= first.slot() && replica.decidedSequence() >= first.sequence())
            {
                proposed.remove(0).decided().complete(first.slot() == 0 ? first.sequence() : replica.decidedSequence());
            }
            else
            {
                return;
            }
        }
    }

    /** What a member does with an order of its node's agent. */
    void change(final int epoch, final MemberOrder order)
    {
        if (!leads() || view.group().epoch() != epoch)
        {
            return;
        }
        final long voters = view.membership().voters();
        final long learners = view.membership().learners();
        final long[] digests = Group.digestsIn(view.group().description());
        if (order == null)
        {
            change(voters, learners, digests);
            work();
            return;
        }
        final long member = MemberSet.of(order.memberId());
        switch (order.change())
        {
            case ADMIT_LEARNER ->
            {
                final CatalogReplica applicant = run.reach(node.id, order.memberId(), id);
                if (applicant != null && applicant.isWaiting() && applicant.isJoining &&
                    applicant.digest != digests[order.memberId()])
                {
                    digests[order.memberId()] = applicant.digest;
                    change(voters & ~member, learners | member, digests);
                }
            }
            case PROMOTE -> change(voters | (learners & member), learners & ~member, digests);
            case DEMOTE -> change(voters & ~member, learners | (voters & member), digests);
            case REMOVE -> change(voters & ~member, learners & ~member, digests);
            default ->
            {
                if (view.priorityOf(order.memberId()) != Heartbeat.NOT_READY)
                {
                    replica.transferLeadership(order.memberId());
                }
            }
        }
        work();
    }

    private void change(final long voters, final long learners, final long[] digests)
    {
        if (voters != MemberSet.EMPTY)
        {
            replica.changeMembership(Memberships.describe(new Membership(
                view.group().epoch() + 1, voters, learners, Quorum.majority(MemberSet.size(voters))), digests));
        }
    }
}
