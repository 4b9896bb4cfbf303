// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.ExecutionException;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.LogOptions;
import io.synod.OrderedLog;
import io.synod.SynodException;
import io.synod.failure.Reason;

import static io.synod.node.ManualPlacement.resultOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A client outlives its cluster, and the next one at the same address gives the ids of logs to other names. */
@Tag("slow")
@Tag("once")
final class NamedLogsReplacedTest
{
    private final String members = TestCluster.membersOn(TestCluster.freePorts(1));

    private SynodNode start(final Path directory, final String... names) throws Exception
    {
        final SynodNode node = SynodNode.builder(0, members, directory).namedLogs().start();
        for (final String name : names)
        {
            resultOf(node.logs().create(name, LogOptions.defaults().withReplicas(1)));
        }
        return node;
    }

    private static void assertReplaced(final OrderedLog log)
    {
        final ExecutionException failure =
            assertThrows(ExecutionException.class, () -> resultOf(log.append(new byte[1])));
        assertEquals(Reason.CLUSTER_REPLACED, SynodException.failureOf(failure).orElseThrow().reason());
    }

    @Test
    void noCommandReachesALogOfAnotherName(@TempDir final Path directory) throws Exception
    {
        try (SynodClient client = SynodClient.builder(members).connect())
        {
            final OrderedLog used;
            final OrderedLog unused;
            final OrderedLog missing;
            try (SynodNode first = start(directory.resolve("first"), "a", "b", "c"))
            {
                // Only the connection to log 0 notices a new cluster, so it must have met this one.
                assertTrue(client.admin().leader(Duration.ofNanos(TestCluster.DEADLINE_NS)).isPresent());
                used = client.log("a");
                unused = client.log("b");
                missing = client.log("c");
                resultOf(used.append(new byte[1]));
                assertEquals(2, resultOf(first.log("a").append(new byte[1])));
            }
            try (SynodNode second = start(directory.resolve("second"), "b", "a"))
            {
                resultOf(client.append(new byte[1]));
                assertReplaced(used);
                assertReplaced(unused);
                // A lookup can find a log missing before its own connection has met the new cluster.
                assertTrue(resultOf(client.logs().find("c")).isEmpty());
                assertReplaced(missing);

                assertEquals(1, resultOf(client.log("a").append(new byte[1])));
                assertEquals(1, resultOf(client.log("b").append(new byte[1])));
                assertEquals(2, resultOf(second.log("a").append(new byte[1])));
            }
        }
    }
}
