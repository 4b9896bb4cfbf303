// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.logging.Filter;
import java.util.logging.Logger;
import java.util.stream.IntStream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import static io.synod.node.MemberPagesTest.sampleOf;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** The log says why each leader was elected, and why the last one no longer leads. */
@Timeout(value = 1, threadMode = Timeout.ThreadMode.SEPARATE_THREAD, unit = TimeUnit.MINUTES)
final class ElectionCausesTest
{
    private static final Logger LOGGER = Logger.getLogger("io.synod");
    private static final String HANDED_OVER = "synod_elections_total{cause=\"handed_over\"}";

    private final List<String> lines = new CopyOnWriteArrayList<>();

    @TempDir
    private Path directory;

    @BeforeEach
    void listens()
    {
        final Filter listener = line ->
        {
            lines.add(line.getMessage());
            return false;
        };
        LOGGER.setFilter(listener);
    }

    @AfterEach
    void listensNoMore()
    {
        LOGGER.setFilter(null);
    }

    private void await(final String line)
    {
        TestCluster.await(line, () -> lines.stream().anyMatch(told -> told.matches(line)));
    }

    @Test
    void tellsOfTheFirstElectionAndOfALeaderThatWasStopped() throws Exception
    {
        try (TestCluster cluster = new TestCluster(
            directory, 3, null, config -> SynodNode.builder(config)
            .option("timing.handOverTimeout", "3s").setup()))
        {
            await("member \\d: this member leads, ballot \\S+: the first election of this cluster");
            final int first = cluster.leader();
            for (int follower = 0; follower < 3; follower++)
            {
                if (follower != first)
                {
                    await("member " + follower + ": member " + first + " leads, ballot .*");
                }
            }
            cluster.stop(first);
            await("member " + first + ": stopping: transferring leadership first");
            await("member \\d: this member leads, ballot \\S+: member " + first + " has handed over to it");
            await("member \\d: member \\d leads, ballot \\S+: member " + first + ", the previous leader, .*");
            assertEquals(List.of(), lines.stream().filter(line -> line.endsWith("cannot reach a majority")).toList());
            await("member " + first + ": no longer leads, ballot \\S+: it has handed over to member \\d");
            TestCluster.await("the election is counted by its cause", () -> IntStream.of(1, 2).anyMatch(
                i -> sampleOf(cluster.node((first + i) % 3).metrics(), HANDED_OVER) == 1));
        }
    }
}
