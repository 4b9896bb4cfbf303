// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.procedures;

import java.util.List;

import io.synod.soak.cluster.Outcome;
import io.synod.soak.rig.Rig;
import io.synod.soak.workloads.SoakTopic;

/**
 * Changes the retention and the replica count of a topic under load, and then changes them back. The limits
 * are so high that no record may be deleted.
 */
final class AlterTopic extends TopicProcedure
{
    AlterTopic(final SoakTopic topic)
    {
        super(topic);
    }

    @Override
    public boolean isFault()
    {
        return false;
    }

    @Override
    public void apply(final Rig rig) throws Exception
    {
        alter(rig, "--retention-age 7d --retention-max-bytes 1g", 1 + rig.random().nextInt(2));
        rig.idle(1, 3);
        alter(rig, "--retention-age none --retention-max-bytes none", 3);
    }

    private void alter(final Rig rig, final String retention, final int replicas) throws Exception
    {
        rig.synod("topic alter " + topic.name() + " " + retention + " --replicas " + replicas +
            " --timeout 120s");
        final String settled = "\\S+ +\\d+ +live +\\d+(,\\d+){" + (replicas - 1) + "} .*";
        rig.await(() ->
        {
            final Outcome list = rig.cluster().synod("log list " + topic.name() + "/");
            final List<String> rows = list.output().lines().filter(row -> row.startsWith(topic.name() + "/")).toList();
            return list.isSuccess() && !rows.isEmpty() ?
                rows.stream().filter(row -> !row.matches(settled)).toList() : List.of(list.toString());
        });
    }
}
