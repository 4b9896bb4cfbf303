// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.cluster;

import java.nio.charset.StandardCharsets;

import org.agrona.concurrent.UnsafeBuffer;

import io.synod.protocol.SubscriptionDescriptor;
import io.synod.replica.Replica;
import io.synod.session.Claimant;
import io.synod.session.NameReader;
import io.synod.simulator.check.OwnerChecker;
import io.synod.simulator.plan.SimOptions;

/** Simulates clients with credentials that compete for one named subscription, while an administrator reassigns it. */
final class SimOwners extends SimRoutine
{
    private static final int SEEDS_PER_RUN_WITH_OWNERS = 8;
    private static final int RIVALS = 3;
    private static final int MAX_BURST = 3;

    private final OwnerChecker checker;
    private final UnsafeBuffer name = new UnsafeBuffer(OwnerChecker.NAME.getBytes(StandardCharsets.US_ASCII));
    /** The number of the newest client. Each reassignment adds a client, and the newest {@link #RIVALS} compete. */
    private int newestClient = RIVALS;

    SimOwners(final SimCluster cluster)
    {
        super(cluster, "owners");
        checker = cluster.order.positions().owners();
        if (hasCredentials(options))
        {
            repeat(options.timing().heartbeatIntervalNs(), this::sendBurst);
        }
    }

    /** Whether sessions and named subscriptions have owners in this run. */
    static boolean hasCredentials(final SimOptions options)
    {
        return Math.floorMod(options.seed() + 1, SEEDS_PER_RUN_WITH_OWNERS) == 0;
    }

    private void sendBurst()
    {
        for (int i = random.between(1, MAX_BURST); i > 0; i--)
        {
            members.forEach(member -> member.input(() -> ask(member.replica())));
        }
    }

    private void ask(final Replica replica)
    {
        if (random.chance(0.05))
        {
            newestClient++;
            final String assignee = "client" + newestClient;
            checker.onAssigning(assignee);
            replica.assignSubscription(name, 0, name.capacity(), assignee);
            return;
        }
        final String client = "client" + (newestClient - random.between(0, RIVALS - 1));
        final long next = random.chance(0.2) ? SubscriptionDescriptor.REMOVED : replica.decidedSequence() + 1;
        final long slot = replica.savePosition(
            name, 0, name.capacity(), next, NameReader.NONE, new Claimant(client, false));
        if (slot > 0)
        {
            checker.onProposed(slot, replica.leaderBallot(), client);
        }
    }
}
