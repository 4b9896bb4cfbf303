// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.procedures;

import io.synod.soak.rig.Rig;
import io.synod.soak.workloads.SoakTopic;

/** Stops the consumers, and resets a group's offsets to the beginning. See docs/programming/consumers.md. */
final class ResetGroup extends TopicProcedure
{
    ResetGroup(final SoakTopic topic)
    {
        super(topic);
    }

    @Override
    public void apply(final Rig rig) throws Exception
    {
        rig.clients().killAndDrain();
        final String group = anyGroup(rig);
        rig.ledger().announceRewind(group);
        rig.synodWhenAccepted("group reset " + topic.name() + " " + group + " --to-beginning");
        rig.restartClients();
    }
}
