// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.backup;

import java.time.Instant;
import java.util.List;

import io.synod.LogInfo;
import io.synod.backup.BackupSummary;
import io.synod.diagnosis.StatusFormat;
import io.synod.topics.TopicGap;
import io.synod.topics.format.TopicParts;

/** Describes the contents of a backup for the operator. */
public final class BackupMessages
{
    private BackupMessages()
    {
    }

    public static String describe(final BackupSummary backup)
    {
        final String taken = " of " + Instant.ofEpochMilli(backup.head().writtenMs()) + ", " +
            StatusFormat.bytes(backup.length());
        if (backup.lastSequence() == 0)
        {
            return "a log without commands" + taken;
        }
        final String range = backup.firstSequence() > backup.lastSequence() ?
            "a snapshot that covers all commands up to " + StatusFormat.number(backup.lastSequence()) :
            "commands " + StatusFormat.number(backup.firstSequence()) + " to " +
                StatusFormat.number(backup.lastSequence());
        return range + taken + ". It can be restored through any command from " +
            StatusFormat.number(backup.lowestThrough()) + " on";
    }

    public static String some(final List<String> names, final int limit)
    {
        return String.join(", ", names.subList(0, Math.min(limit, names.size()))) +
            (names.size() > limit ? " and " + StatusFormat.number(names.size() - limit) + " more" : "");
    }

    /** Finds the topics of which a backup set has only some logs. */
    public static List<TopicGap> gapsIn(final BackupSet set)
    {
        final List<LogInfo> logs = set.namedLogs().stream().map(BackupSet.Log::info).toList();
        return TopicParts.allIn(logs).stream().filter(parts -> !parts.missing().isEmpty())
            .map(parts -> new TopicGap(parts.names().topic(), parts.missing())).toList();
    }
}
