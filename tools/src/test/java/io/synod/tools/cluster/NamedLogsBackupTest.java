// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cluster;

import java.util.List;

import org.junit.jupiter.api.Test;

import io.synod.LogInfo;
import io.synod.LogOptions;
import io.synod.messaging.AtomicAppender;
import io.synod.topics.format.TopicLogs;

import static org.junit.jupiter.api.Assertions.assertEquals;

final class NamedLogsBackupTest
{
    private static LogInfo log(final String name, final LogOptions options)
    {
        return new LogInfo(name, 2, options, List.of(0), LogInfo.State.LIVE);
    }

    @Test
    void offsetsAreCopiedBeforeThePartitionsOfAnAppendersTarget()
    {
        final LogOptions target = LogOptions.defaults().withMachine(new AtomicAppender.TargetKind().name());
        final List<LogInfo> byName = List.of(log("a/0", LogOptions.defaults()), log("b/0", target),
            log("b/groups", LogOptions.defaults().withMachine(TopicLogs.GROUPS_KIND)),
            log("xa", LogOptions.defaults().withMachine("store")));

        assertEquals(List.of("b/groups", "xa", "a/0", "b/0"),
            NamedLogsBackup.inCopyOrder(byName).stream().map(LogInfo::name).toList());
    }
}
