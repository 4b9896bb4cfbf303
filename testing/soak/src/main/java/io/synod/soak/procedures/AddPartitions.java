// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.procedures;

import java.util.List;
import java.util.Optional;

import io.synod.soak.rig.Rig;
import io.synod.soak.workloads.SoakTopic;

/** Adds a partition to a topic, with or without running clients. No consumer may skip its records. */
final class AddPartitions extends TopicProcedure
{
    /** The limit of partitions. Each check waits for a record in every partition, so more would slow the run down. */
    private static final int MAX_PARTITIONS = 8;

    AddPartitions(final SoakTopic topic)
    {
        super(topic);
    }

    @Override
    public boolean isFault()
    {
        return false;
    }

    @Override
    public Optional<String> unmetNeed(final Rig rig)
    {
        return topic.isKafka() && rig.conditions().isProduction() ?
            Optional.of("production=false, or Kafka clients notice a partition only after five minutes") :
            super.unmetNeed(rig);
    }

    @Override
    public void apply(final Rig rig) throws Exception
    {
        final int total = Math.min(MAX_PARTITIONS, partitions(rig) + 1);
        final boolean areClientsStopped = rig.random().nextInt(3) == 0;
        if (areClientsStopped)
        {
            rig.ledger().announceFault(System.nanoTime());
            rig.clients().killAndDrain();
        }
        rig.synod("topic alter " + topic.name() + " --partitions " + total + " --timeout 120s");
        if (areClientsStopped)
        {
            rig.restartClients();
        }
        // Create the topic again with its initial number of partitions, as a deployment script would.
        rig.synod(topic.creation());
        rig.await(() -> rig.ledger().hasAcknowledged(topic.name(), topic.logOf(total - 1)) ?
            List.of() : List.of("the producer does not use " + topic.logOf(total - 1)));
    }
}
