// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.node.NodeBuilder;
import io.synod.node.SynodNode;
import io.synod.protocol.ConfigException;
import io.synod.tools.Processes.Run;
import io.synod.tools.backup.StoredBackup;
import io.synod.topics.Topics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A scheduled backup never deletes the last copy of a log. */
@Tag("once")
@Tag("slow")
final class KeptBackupsTest
{
    private final String members = Processes.addresses(1).get(0);
    @TempDir
    private Path directory;
    @TempDir
    private Path backups;

    private NodeBuilder member(final String data)
    {
        return SynodNode.builder(0, members, directory.resolve(data));
    }

    /** Returns the new backup, after giving it an older time so that the next one cannot get the same name. */
    private Path backUp(final int year, final String options) throws IOException
    {
        final List<Path> before = listed();
        final Run run =
            Processes.synod(("backup --members " + members + options + " --keep 1 " + backups).split(" "));
        assertEquals(0, run.exitCode(), run.out() + run.err());
        final Path written = listed().stream().filter(file -> !before.contains(file)).findAny().orElseThrow();
        return Files.move(
            written, backups.resolve(written.getFileName().toString().replaceFirst("-[0-9]{4}-", "-" + year + "-")));
    }

    private List<Path> listed() throws IOException
    {
        try (Stream<Path> files = Files.list(backups))
        {
            return files.sorted().toList();
        }
    }

    @Test
    void aBackupIsDeletedOnlyForOneWithTheSameLogsOfTheSameCluster() throws Exception
    {
        final Path first;
        final Path partial;
        try (SynodNode node = member("data").namedLogs().start())
        {
            Topics.on(node.logs()).create("orders", 1).get();
            first = backUp(2001, "");
            partial = backUp(2002, " --log orders/groups");
            assertEquals(List.of(first, partial), listed());
        }

        assertTrue(assertThrows(ConfigException.class, () -> member("data").option("namedLogs", "false").start())
            .getMessage().contains("has named logs"));
        final Path second;
        try (SynodNode node = member("data").start())
        {
            Topics.on(node.logs()).open("orders").get();
            second = backUp(2003, "");
            assertFalse(Files.exists(first));
            assertEquals(2, StoredBackup.open(second).set().namedLogs().size());
        }

        try (SynodNode node = member("empty").namedLogs().start())
        {
            Topics.on(node.logs()).create("orders", 1).get();
            final Path ofAnotherCluster = backUp(2004, "");
            assertEquals(List.of(partial, second, ofAnotherCluster), listed());
        }
    }
}
