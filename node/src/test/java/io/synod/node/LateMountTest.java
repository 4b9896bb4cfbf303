// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.agrona.CloseHelper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static io.synod.testkit.JavaProcess.isDone;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** A member with {@code autoReplace} starts before a script has mounted its volume, which nothing else declares. */
@Tag("slow")
final class LateMountTest
{
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    @TempDir
    private Path directory;

    private final int[] ports = TestCluster.freePorts(3);
    private final SynodNode[] nodes = new SynodNode[3];

    @Test
    void itStopsAndTakesPartWithItsOwnDataOnceTheVolumeIsMounted() throws IOException, InterruptedException
    {
        final String disk = Files.createDirectory(directory.resolve("disk")).toString();
        final String point = Files.createDirectory(directory.resolve("volume1")).toRealPath().toString();
        assumeTrue(isDone("mount", "--bind", disk, point), "needs root");
        try
        {
            startAll();
            nodes[1].append(new byte[1]).join();
            // The peers must remember the volume through a restart.
            CloseHelper.closeAll(nodes);
            assertTrue(isDone("umount", "-l", point));

            IntStream.range(0, nodes.length).forEach(this::start);
            TestCluster.await("the member stops", () -> nodes[1].fault() != null);
            final String error = nodes[1].fault().getMessage();
            assertTrue(error.contains("a volume at " + point + " that is not mounted"), error);

            nodes[1].close();
            assertTrue(isDone("mount", "--bind", disk, point));
            start(1);
            assertTrue(nodes[1].awaitTakingPart(TIMEOUT));
            nodes[1].append(new byte[1]).join();
        }
        finally
        {
            CloseHelper.quietCloseAll(nodes);
            isDone("umount", "-l", point);
        }
    }

    private void startAll() throws InterruptedException
    {
        IntStream.range(0, nodes.length).forEach(this::start);
        for (final SynodNode node : nodes)
        {
            assertTrue(node.awaitLeader(TIMEOUT));
        }
    }

    private void start(final int id)
    {
        final String members = IntStream.range(0, nodes.length).mapToObj(each -> each + "=127.0.0.1:" + ports[each])
            .collect(Collectors.joining(","));
        final NodeSetup config = Setups.of(id, members, directory.resolve("volume" + id).resolve("data"));
        nodes[id] = Nodes.start(TestCluster.steady(config).with(NodeOptions.AUTO_REPLACE, true));
    }
}
