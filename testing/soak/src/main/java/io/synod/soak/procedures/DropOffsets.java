// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.procedures;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

import io.synod.soak.rig.Rig;
import io.synod.soak.workloads.SoakTopic;

/**
 * Drops the log that stores the offsets of a topic's consumer groups. The groups may then receive records
 * again, but must not skip any.
 */
final class DropOffsets extends TopicProcedure
{
    private static final Duration LEASE = Duration.ofSeconds(10);

    DropOffsets(final SoakTopic topic)
    {
        super(topic);
    }

    @Override
    public void apply(final Rig rig) throws Exception
    {
        rig.drop("log", topic.name() + "/groups");
        final long droppedNs = System.nanoTime();
        expectGap(rig, topic.name() + "/groups");
        repairForKafka(rig);
        if (!topic.isKafka())
        {
            // A consumer may continue until its lease has expired. The check must see the error that follows.
            TimeUnit.NANOSECONDS.sleep(droppedNs + LEASE.toNanos() - System.nanoTime());
        }
    }
}
