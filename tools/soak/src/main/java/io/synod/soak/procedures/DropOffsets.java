// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.procedures;

import io.synod.soak.rig.Rig;
import io.synod.soak.workloads.SoakTopic;

/**
 * Drops the log that stores the offsets of a topic's consumer groups. The groups may then receive records
 * again, but must not skip any.
 */
final class DropOffsets extends TopicProcedure
{
    DropOffsets(final SoakTopic topic)
    {
        super(topic);
    }

    @Override
    public void apply(final Rig rig) throws Exception
    {
        rig.drop("log", topic.name() + "/groups");
        rig.expectUnhealthySoon(topic.name() + "/groups is missing");
        repairForKafka(rig);
    }
}
