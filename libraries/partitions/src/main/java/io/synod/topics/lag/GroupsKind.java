// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.lag;

import io.synod.MachineContext;
import io.synod.MachineKind;
import io.synod.ReplicatedStateMachine;
import io.synod.store.StoreMachine;
import io.synod.topics.format.GroupRights;
import io.synod.topics.format.TopicLogs;

/** Creates the key-value store for a topic's consumer groups. Its log's leader also reports each group's lag. */
public final class GroupsKind implements MachineKind
{
    /** The store's history is small, because only the watches of running consumers read old revisions. */
    private static final long HISTORY_BYTES = 1 << 20;

    @Override
    public String name()
    {
        return TopicLogs.GROUPS_KIND;
    }

    @Override
    public ReplicatedStateMachine create(final MachineContext context)
    {
        TopicLogs.withGroupsIn(context.logName(), context.options())
            .ifPresent(topic -> new LagReporter(context, topic).start());
        return StoreMachine.withHistory(HISTORY_BYTES, GroupRights.foldersOf(context.logName()));
    }
}
