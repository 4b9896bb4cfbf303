// SPDX-License-Identifier: Apache-2.0
package io.synod.memory;

import java.util.Arrays;

import org.agrona.DirectBuffer;

import io.synod.port.Inbox;
import io.synod.protocol.Role;
import io.synod.protocol.Slot;
import io.synod.quorum.Membership;
import io.synod.replica.Replica;
import io.synod.replica.ReplicaConfig;
import io.synod.role.Limits;

/**
 * A single-threaded cluster for benchmarks, with in-memory journals and messages that allocate nothing. It measures the
 * core, plus the copying that any transport and journal would do. A message sent in one step is delivered in the next.
 */
public final class RingCluster
{
    private static final int SLOTS = 1 << 10;
    private static final long STEP_NS = 10_000L;
    private static final long MAX_STEPS = 1_000_000L;

    private final Replica[] replicas;
    private final RingJournal[] journals;
    private final Inbox[] inboxes;
    private final MessageRing messages;
    private long nowNs;

    /** Creates a cluster of voters and runs it until member 0 leads and its first entry is decided on every member. */
    public RingCluster(final int memberCount, final int maxCommandLength)
    {
        final int batchLength = maxCommandLength + 64;
        final Limits limits = new Limits(256, 1L << 24, batchLength, maxCommandLength, 64, 64, 256, 1024);
        final Membership membership = Membership.ofVoters(memberCount);
        replicas = new Replica[memberCount];
        journals = new RingJournal[memberCount];
        inboxes = new Inbox[memberCount];
        messages = new MessageRing(SLOTS, batchLength);
        for (int i = 0; i < memberCount; i++)
        {
            journals[i] = new RingJournal(SLOTS, Integer.highestOneBit(batchLength) * 2 * SLOTS);
            final ReplicaConfig config = ReplicaConfig.defaults(i, membership).withLimits(limits);
            replicas[i] = new Replica(config, journals[i], messages.outbox(i));
            replicas[i].enableEarlyDecisions();
            inboxes[i] = replicas[i].inbox();
        }
        replicas[0].campaign();
        decideThrough(Slot.FIRST);
        check(replicas[0].role() == Role.LEADER ? 0 : MAX_STEPS);
    }

    public Replica replica(final int memberId)
    {
        return replicas[memberId];
    }

    /** Opens a session and waits until every member knows it. */
    public long openSession()
    {
        final long session = replicas[0].openSession();
        decideThrough(session);
        return session;
    }

    /**
     * Offers a command, which starts at offset 0 of its buffer, and runs the leader, so that the command gets its own
     * slot and is sent immediately. Returns the result of {@link Replica#offer}.
     */
    public long offer(final long session, final long requestId, final DirectBuffer command, final int length)
    {
        final long sequence = replicas[0].offer(session, requestId, command, 0, length);
        replicas[0].doWork(nowNs, nowNs);
        return sequence;
    }

    /** Steps until every member knows that a slot is decided. */
    public void decideThrough(final long slot)
    {
        for (long steps = 0; !isDecidedEverywhere(slot); steps++)
        {
            check(steps);
            step();
        }
    }

    /** Delivers the messages, makes the journals durable, and calls each member's {@code doWork} once. */
    public void step()
    {
        nowNs += STEP_NS;
        messages.deliver(inboxes);
        for (int i = 0; i < replicas.length; i++)
        {
            replicas[i].onDurable(journals[i].tailPosition());
            replicas[i].doWork(nowNs, nowNs);
        }
    }

    private boolean isDecidedEverywhere(final long slot)
    {
        for (final Replica replica : replicas)
        {
            if (replica.decidedThrough() < slot)
            {
                return false;
            }
        }
        return true;
    }

    private void check(final long steps)
    {
        if (steps >= MAX_STEPS)
        {
            throw new IllegalStateException("no progress: " + Arrays.stream(replicas)
                .map(replica -> replica.role() + " decided " + replica.decidedThrough()).toList());
        }
    }
}
