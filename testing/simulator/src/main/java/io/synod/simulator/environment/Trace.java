// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.environment;

import java.util.function.Consumer;

import org.agrona.collections.Long2LongHashMap;

import io.synod.memory.MemoryRecord;
import io.synod.protocol.Ballot;
import io.synod.protocol.PromisePart;
import io.synod.protocol.Role;
import io.synod.quorum.Membership;
import io.synod.replica.Replica;
import io.synod.replica.ReplicaView;
import io.synod.simulator.plan.Fault;

/**
 * Records a simulation run. It always computes a digest, which shows whether two runs were identical, and optionally
 * writes one JSON line per step. In each line, {@code "t"} is virtual time in nanoseconds, {@code "m"} the member, and
 * {@code "a"} the action.
 * <p>
 * Campaign, Promise, Lead, Propose, Accept, Decide, Learn, Fill and Crash are the actions of the TLA+ model in {@code
 * docs/internals/spec}. Durable, SendPromise, SendAccepted, Mark and Start show when state is durable and when it is
 * reported. Names in capitals are faults. The first line, Options, lists members and quorums. The fields are described
 * in {@code docs/internals/simulator.md}.
 */
public final class Trace
{
    private static final long PRIME = 0x100000001b3L;

    private final EventQueue events;
    private final Consumer<String> lines;
    private long digest = 0xcbf29ce484222325L;
    private long elections;
    private final Long2LongHashMap epochs = new Long2LongHashMap(0);

    /** An empty trace. JSON lines go to {@code lines}, unless that is null. */
    public Trace(final EventQueue events, final Consumer<String> lines)
    {
        this.events = events;
        this.lines = lines;
    }

    /** The FNV-1a hash of every step and every frame. */
    public long digest()
    {
        return digest;
    }

    public long elections()
    {
        return elections;
    }

    /** Writes the first line, which describes the membership and belongs to no member. */
    public void options(final Membership membership)
    {
        write(-1, "Options", "voters", membership.voters(), "learners", membership.learners(), "q1",
            membership.quorum().phase1(), "q2", membership.quorum().phase2());
    }

    public void fault(final Fault fault)
    {
        mix(fault.number());
        write(fault.member(), fault.kind().name(), "fault", fault.number(), "other", fault.other(), "amount",
            fault.amount());
    }

    public void crash(final int memberId, final int records)
    {
        mix(memberId * 31L + records);
        write(memberId, "Crash", "of", records);
    }

    public void start(final int memberId, final int records, final Replica replica)
    {
        mix(memberId * 37L + records);
        final ReplicaView view = replica.view();
        write(memberId, "Start", "records", records, "promised", view.promisedBallot(), "chain", view.chainBallot(),
            "from", view.chainFrom(), "through", view.acceptedThrough(), "decided", replica.decidedThrough());
    }

    public void durable(final int memberId, final int records)
    {
        mix(memberId * 41L + records);
        write(memberId, "Durable", "records", records);
    }

    /** Traces an appended record, which corresponds to an action of the acceptor in the TLA+ model. */
    public void appended(final int memberId, final MemoryRecord record)
    {
        mix(record.ballot() * 31 + record.slot());
        if (lines == null)
        {
            return;
        }
        switch (record.type())
        {
            case PROMISE -> write(
                memberId, Ballot.memberId(record.ballot()) == memberId ? "Campaign" : "Promise", "b", record.ballot());
            case DECIDED_MARK, STATE -> write(memberId, "Mark", "slot", record.slot());
            case SNAPSHOT -> write(memberId, "Install", "b", record.ballot(), "slot", record.slot());
            case DECIDED_ENTRY -> write(
                memberId, "Fill", "b", record.ballot(), "slot", record.slot(), "origin", record.originBallot(), "value",
                record.checksum());
            default -> write(
                memberId, isProposal(memberId, record) ? "Propose" : "Accept", "b", record.ballot(), "slot",
                record.slot(), "origin", record.originBallot(), "value", record.checksum(), "from",
                record.chainFrom(), "fence", record.recoveryEnd());
        }
    }

    public void led(final int memberId, final ReplicaView view)
    {
        elections++;
        mix(view.ledBallot());
        write(memberId, "Lead", "b", view.ledBallot(), "from", view.leaderChainFrom(), "fence",
            view.leaderRecoveryEnd());
    }

    public void decided(final int memberId, final Replica replica)
    {
        final Membership membership = replica.view().membership();
        if (epochs.put(memberId, membership.epoch()) != membership.epoch() && membership.epoch() > 1)
        {
            write(memberId, "Members", "epoch", membership.epoch(), "voters", membership.voters(), "learners",
                membership.learners(), "q1", membership.quorum().phase1(), "q2", membership.quorum().phase2());
        }
        final boolean leads = replica.role() == Role.LEADER;
        write(memberId, leads ? "Decide" : "Learn", "b", leads ? replica.view().ledBallot() : Ballot.NONE, "through",
            replica.decidedThrough());
    }

    void sendPromise(final int memberId, final long ballot, final PromisePart part)
    {
        if (lines == null)
        {
            return;
        }
        write(memberId, "SendPromise", "b", ballot, "chain", part.chainBallot(), "from", part.chainFrom(), "through",
            part.acceptedThrough(), "decided", part.decidedThrough(), "slot", part.fromSlot(), "limit",
            part.slotLimit(), "last", part.isLast() ? 1 : 0, "headers", part.count(), "hash", hash(part));
    }

    void sendAccepted(final int memberId, final long ballot, final long through)
    {
        write(memberId, "SendAccepted", "b", ballot, "through", through);
    }

    void sendLeaderVote(final int memberId, final long ballot, final long through)
    {
        write(memberId, "SendLeaderVote", "b", ballot, "through", through);
    }

    public void frame(final int from, final int to, final byte[] frame)
    {
        long hash = from * 64L + to;
        for (int i = 0; i < frame.length; i += 3)
        {
            hash = hash * 31 + frame[i];
        }
        mix(hash);
    }

    public void state(final int memberId, final Replica replica)
    {
        final ReplicaView view = replica.view();
        mix(memberId + (view.promisedBallot() << 8));
        mix(view.acceptedThrough() * 31 + replica.decidedThrough());
        mix(events.nowNs());
    }

    /** Whether the record is a leader's own new proposal, rather than an entry that it accepts or recovers. */
    public static boolean isProposal(final int memberId, final MemoryRecord record)
    {
        return record.originBallot() == record.ballot() && Ballot.memberId(record.ballot()) == memberId;
    }

    private static long hash(final PromisePart part)
    {
        long hash = 0;
        for (int i = 0; i < part.count(); i++)
        {
            hash = hash * 31 + part.slot(i);
            hash = hash * 31 + part.ballot(i);
            hash = hash * 31 + part.originBallot(i);
            hash = hash * 31 + part.checksum(i);
        }
        return hash;
    }

    private void mix(final long value)
    {
        digest = (digest ^ value) * PRIME;
    }

    private void write(final int memberId, final String action, final Object... fields)
    {
        if (lines == null)
        {
            return;
        }
        final StringBuilder line =
            new StringBuilder("{\"t\":" + events.nowNs() + ",\"m\":" + memberId + ",\"a\":\"" + action + '"');
        for (int i = 0; i < fields.length; i += 2)
        {
            line.append(",\"").append(fields[i]).append("\":").append(fields[i + 1]);
        }
        lines.accept(line.append('}').toString());
    }
}
