// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.procedures;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

import io.synod.soak.rig.Rig;
import io.synod.soak.workloads.SoakTopic;

/**
 * Backs up a topic under load, and restores it under another name, as described in
 * docs/operating/restore-one-log.md. The restored topic must have all records that the original had before the backup,
 * and none that the original lacks afterwards. Its group offsets must not be lower than before the backup.
 */
final class RestoreTopic extends TopicProcedure
{
    private static final String TIMEOUT = " --timeout 120s";
    private static final Pattern NEXT = Pattern.compile("\"next\":(\\d+|null)");
    private static final Pattern COMMAND = Pattern.compile("\\s*\\d+ .*");

    RestoreTopic(final SoakTopic topic)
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
        final String backup = rig.newName("backup");
        final String copy = rig.newName("copy");
        final String group = anyGroup(rig);
        final List<Long> offsetsBefore = offsets(rig, topic.name(), group);
        final int partitions = offsetsBefore.size();
        if (partitions == 0)
        {
            throw new IllegalStateException("'group show' lists no partition of the group " + group);
        }
        final List<List<String>> before = records(rig, topic.name(), partitions);
        rig.synod("backup " + backup + " --log " + topic.name() + TIMEOUT);
        rig.synod("topic restore " + backup + " " + topic.name() + " --as " + copy + TIMEOUT);

        final List<Long> offsets = offsets(rig, copy, group);
        final List<List<String>> restored = records(rig, copy, partitions);
        final List<List<String>> after = records(rig, topic.name(), partitions);
        for (int partition = 0; partition < partitions; partition++)
        {
            if (!startsWith(restored.get(partition), before.get(partition)) ||
                !startsWith(after.get(partition), restored.get(partition)))
            {
                rig.ledger().violate("a restored partition differs from its original", copy + "/" + partition);
            }
            if (offsets.get(partition) < offsetsBefore.get(partition))
            {
                rig.ledger().violate("a restored group is behind its backup", group + " in " + copy + "/" + partition);
            }
        }
        // This fails if an offset does not fit the restored partition.
        rig.synod("topic consume " + copy + " --group " + group + " --idle 3s" + TIMEOUT);
        rig.synod("topic drop " + copy + TIMEOUT);
    }

    /** The lines that {@code synod tail} prints for the commands of each partition. */
    private static List<List<String>> records(final Rig rig, final String topic, final int count) throws IOException
    {
        final List<List<String>> partitions = new ArrayList<>();
        for (int partition = 0; partition < count; partition++)
        {
            partitions.add(rig.synod("tail --log " + topic + "/" + partition + " --from first" + TIMEOUT).lines()
                .filter(COMMAND.asMatchPredicate()).toList());
        }
        return partitions;
    }

    private static List<Long> offsets(final Rig rig, final String topic, final String group) throws IOException
    {
        return NEXT.matcher(rig.synod("group show " + topic + " " + group + " --json" + TIMEOUT)).results()
            .map(next -> "null".equals(next.group(1)) ? 0 : Long.parseLong(next.group(1))).toList();
    }

    private static boolean startsWith(final List<String> all, final List<String> start)
    {
        return all.size() >= start.size() && all.subList(0, start.size()).equals(start);
    }
}
