// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.procedures;

import io.synod.soak.rig.Rig;
import io.synod.soak.workloads.SoakTopic;

/** Drops one partition of a topic. The errors that its clients get must explain how to continue. */
final class DropPart extends TopicProcedure
{
    DropPart(final SoakTopic topic)
    {
        super(topic);
    }

    @Override
    public void apply(final Rig rig) throws Exception
    {
        final String partition = topic.logOf(rig.random().nextInt(partitions(rig)));
        rig.drop("log", partition);
        expectGap(rig, partition);
        // Repeat "topic create", as a deployment script would. Whatever the result, no consumer may skip a record.
        rig.cluster().synod(topic.creation());
        repairForKafka(rig);
    }
}
