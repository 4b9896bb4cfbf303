// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.restore;

import java.io.IOException;

import io.synod.Consistency;
import io.synod.LogInfo;
import io.synod.LogPosition;
import io.synod.store.Condition;
import io.synod.store.Store;
import io.synod.store.Txn;
import io.synod.tools.cli.LogsTool;
import io.synod.topics.format.GroupOffset;
import io.synod.topics.format.StoredGroups;
import io.synod.topics.format.TopicLogs;
import io.synod.topics.format.TopicParts;

/** Prepares a log from a backup to replace a log that was dropped from a live topic. */
record TopicPartImport(LogImport steps, TopicLogs names)
{
    /**
     * Returns the log to restore. A partition's options are updated to match the live topic, which may have gained
     * partitions since the backup.
     */
    LogCopy prepare(final LogInfo original, final LogCopy copy) throws IOException, InterruptedException
    {
        final TopicParts live = new TopicParts(names, steps.tool().await(steps.logs().list(names.prefix())));
        final LogInfo template = live.template()
            .filter(log -> TopicLogs.topicIdOf(log).equals(TopicLogs.topicIdOf(original)))
            .orElseThrow(() -> new IOException("the log '" + copy.name() + "' belongs to a topic '" + names.topic() +
            "' that this cluster does not have: use 'synod topic restore', or choose another name with --as"));
        if (copy.name().equals(names.groups()))
        {
            return copy;
        }
        if (live.missing().contains(copy.name()) && live.groups().isPresent())
        {
            markLostOffsets(copy.name());
        }
        final int topicId = Integer.parseInt(TopicLogs.topicIdOf(template));
        return copy.with(TopicLogs.withTopicId(TopicLogs.firstOptions(copy.options(), live.partitions()), topicId));
    }

    /**
     * Marks the groups' offsets in this partition as lost if they have no log id. Otherwise they would seem valid once
     * the restored partition has grown past them.
     */
    private void markLostOffsets(final String partition) throws InterruptedException
    {
        final LogsTool tool = steps.tool();
        try (Store store = Store.on(tool.await(steps.logs().logAsync(names.groups()))))
        {
            for (final StoredGroups.Entry entry :
                tool.await(StoredGroups.read(store, "", Consistency.LINEARIZABLE)).offsets())
            {
                final int index = entry.partition();
                if (names.partition(index).equals(partition) && entry.offset().logId() == LogPosition.UNKNOWN_LOG)
                {
                    final GroupOffset lost = GroupOffset.of(GroupOffset.LOST_LOG, entry.offset().sequence());
                    tool.await(store.commit(
                        Txn.when(Condition.isUnchanged(entry.keys().offset(index), entry.revision()))
                        .then(entry.keys().putOffset(index, lost))));
                }
            }
        }
    }
}
