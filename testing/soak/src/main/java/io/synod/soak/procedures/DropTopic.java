// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.procedures;

import io.synod.soak.rig.Rig;
import io.synod.soak.workloads.SoakTopic;

/** Drops a topic while its clients are running, and creates it again. */
final class DropTopic extends TopicProcedure
{
    DropTopic(final SoakTopic topic)
    {
        super(topic);
    }

    @Override
    public void apply(final Rig rig) throws Exception
    {
        final int partitions = partitions(rig);
        rig.drop("topic", topic.name());
        if (topic.isKafka())
        {
            // The manual says to restart the Kafka clients of this topic. All others continue.
            rig.clients().require("replace " + topic.name());
        }
        rig.idle(0, 2);
        rig.create(topic);
        if (partitions > topic.partitions())
        {
            // The ledger expects new records in every partition that the topic has had.
            rig.synod("topic alter " + topic.name() + " --partitions " + partitions + " --timeout 120s");
        }
    }
}
