// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.procedures;

import java.io.IOException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.synod.soak.rig.Rig;
import io.synod.soak.workloads.Orders;

/** Adds a partition to the orders topic, with or without running clients. No consumer may skip its records. */
final class AddPartitions implements Procedure
{
    /** The limit of partitions. Each check waits for a record in every partition, so more would slow the run down. */
    private static final int MAX_PARTITIONS = 8;
    private static final Pattern ROW = Pattern.compile("(?m)^" + Orders.TOPIC + " +(\\d+) ");

    @Override
    public void apply(final Rig rig) throws Exception
    {
        final int total = Math.min(MAX_PARTITIONS, partitionsOfOrders(rig) + 1);
        final boolean areClientsStopped = rig.random().nextInt(3) == 0;
        if (areClientsStopped)
        {
            rig.clients().killAndDrain();
        }
        rig.synodUntilDone("topic alter " + Orders.TOPIC + " --partitions " + total + " --timeout 120s");
        if (areClientsStopped)
        {
            rig.restartClients();
        }
        // Create the topic again with its initial number of partitions, as a deployment script would.
        rig.synodUntilDone(Orders.CREATE);
        rig.await(() -> rig.ledger().hasAcknowledged(Orders.TOPIC, Orders.logOf(total - 1)) ?
            List.of() : List.of("the producer does not use " + Orders.logOf(total - 1)));
    }

    static int partitionsOfOrders(final Rig rig) throws IOException
    {
        final String topics = rig.synod("topic list --timeout 120s");
        final Matcher row = ROW.matcher(topics);
        if (!row.find())
        {
            throw new IllegalStateException("'synod topic list' does not show " + Orders.TOPIC + ":\n" + topics);
        }
        return Integer.parseInt(row.group(1));
    }
}
