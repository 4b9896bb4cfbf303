// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.OrderedLog;
import io.synod.testing.LocalCluster;
import io.synod.topics.Topics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Tag("slow")
@Tag("once")
final class RestoredPartitionTest
{
    private static void run(final String... args)
    {
        assertEquals(0, SynodCommand.commandLine(args).execute(args));
    }

    @Test
    void aRestoreMarksWhereThePartitionEnds(@TempDir final Path directory) throws Exception
    {
        final String backup = directory.resolve("backup").toString();
        final Path data = directory.resolve("data");
        final String members;
        final int logId;
        try (LocalCluster cluster = LocalCluster.builder(1).namedLogs().start())
        {
            members = cluster.members();
            final OrderedLog log = Topics.on(cluster.node(0).logs()).create("orders", 1).get().partitionLog(0);
            logId = log.logId();
            log.appendAll(List.of(new byte[1], new byte[1], new byte[1])).get();
            run("backup", backup, "--members", members);
        }

        run("restore", backup, "--id", "0", "--dir", data.toString(), "--members", members);

        final String plan =
            Files.readString(data.resolve("logs").resolve(logId + "/plan"), StandardCharsets.ISO_8859_1);
        assertTrue(Pattern.compile("topic\\.partition\\.0\\.cut=3(?![0-9]{2})").matcher(plan).find(), plan);
    }
}
