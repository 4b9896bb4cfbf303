// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.node.NodeBuilder;
import io.synod.node.SynodNode;
import io.synod.processes.FreePorts;
import io.synod.testkit.ReleasedData;

import static org.junit.jupiter.api.Assertions.assertEquals;

/**
 * Three killed members of release 1.1.0 open with what they have recorded about each other, and so does their backup.
 * Their main log has subjects, which {@code released/SubjectsWriter.java} describes.
 */
@Tag("releases")
@Tag("slow")
@Tag("once")
final class ReleasedClusterTest
{
    @TempDir
    private Path directory;
    private final List<SynodNode> nodes = new ArrayList<>();

    @BeforeEach
    void unpack() throws IOException
    {
        ReleasedData.unpack("cluster-1.1.0.zip", directory);
    }

    @AfterEach
    void close()
    {
        CloseHelper.closeAll(nodes);
    }

    @Test
    void theDirectoriesOpen() throws Exception
    {
        final String members = FreePorts.members(3);
        for (int id = 0; id < 3; id++)
        {
            start(id, members, directory.resolve(Integer.toString(id)));
        }
        SubjectsWriterChecks.checkStock(nodes.get(0));
        Processes.awaitDecided(members, 21);
    }

    @Test
    void theBackupIsRestored() throws Exception
    {
        final String members = FreePorts.members(1);
        final Path restored = directory.resolve("restored");
        final List<String> command = new ArrayList<>(List.of("restore", directory.resolve("backup").toString(),
            "--id", "0", "--members", members, "--dir", restored.toString()));
        ReleasedData.MAIN_LOG_OPTIONS.forEach((name, value) -> command.addAll(List.of("--set", name + "=" + value)));
        final Processes.Run run = Processes.synod(command.toArray(String[]::new));
        assertEquals(0, run.exitCode(), run::toString);

        start(0, members, restored);
        SubjectsWriterChecks.checkStock(nodes.get(0));
    }

    private void start(final int id, final String members, final Path data)
    {
        final NodeBuilder builder = SynodNode.builder(id, members, data);
        ReleasedData.MAIN_LOG_OPTIONS.forEach(builder::option);
        nodes.add(builder.start());
    }
}
