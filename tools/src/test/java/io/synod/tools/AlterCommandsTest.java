// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.LogOptions;
import io.synod.NamedLogs;
import io.synod.OrderedLog;
import io.synod.spi.LocalReplica;
import io.synod.testing.LocalCluster;
import io.synod.testkit.Steady;
import io.synod.tools.Processes.Run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The commands {@code log alter} and {@code topic alter}, on a cluster in this JVM. */
@Tag("slow")
@Tag("once")
final class AlterCommandsTest
{
    private static LocalCluster cluster;
    private static NamedLogs logs;

    @BeforeAll
    static void start()
    {
        cluster = Steady.of(LocalCluster.builder(3)::option).namedLogs().start();
        logs = cluster.newClient().logs();
    }

    @AfterAll
    static void stop()
    {
        cluster.close();
    }

    private static void expect(final int exitCode, final String command, final String... texts)
    {
        final Run run = Processes.synod((command + " --timeout 100s --members " + cluster.members()).split(" "));
        final String output = (run.out() + run.err()).replaceAll(" +", " ");
        assertTrue(run.exitCode() == exitCode && Stream.of(texts).allMatch(output::contains), command + ": " + run);
    }

    @Test
    void logsAreAlteredByNameAndByPrefix()
    {
        expect(0, "log create app/a --replicas 1 --retention-age 7d --retention-max-bytes 1g");
        logs.create("app/b", LogOptions.defaults().withReplicas(1)).join();

        expect(0, "log alter app/a --retention-age none --retention-bytes 1m --leader 2",
            "log app/a: retention-bytes none -> 1.0 MiB, retention-age 7 days -> none, leader auto -> member 2");
        Processes.await("the replica has moved to its leader",
            () -> logs.find("app/a").join().orElseThrow().replicas().equals(List.of(2)));
        expect(0, "log alter --prefix app/ --retention-max-bytes 1g",
            "log app/a: no change", "log app/b: retention-max-bytes none -> 1.0 GiB");
        expect(0, "log list app/", "1.0 MiB, at most 1.0 GiB");

        expect(1, "log alter app --leader auto", "use --prefix app/");
        expect(2, "log alter app/a --leader first", "must be a member's id, or auto");
        expect(2, "log alter app/a", "give an option to change");
    }

    @Test
    void aTrimDeletesOnlyFromItsOwnLog()
    {
        expect(0, "topic create trimmed --partitions 1");
        final OrderedLog trimmed = logs.log("trimmed/0");
        IntStream.range(0, 5).forEach(each -> trimmed.appendAsync(new byte[1]).join());

        expect(1, "topic trim trimmed --partition 0 --before 7", "nothing was deleted", "use at most 6");
        expect(1, "topic trim trimmed --partition 1 --before 1", "there is no partition 'trimmed/1'");
        expect(2, "topic trim trimmed --partition 0 --before 0", "--before must be at least 1");
        expect(0, "topic trim trimmed --partition 0 --before 3", "partition 0 before 3 are deleted");
        // A copy of a partition's options has all their properties.
        logs.create("copy/0", logs.find("trimmed/0").join().orElseThrow().options()).join();
        final OrderedLog copy = logs.log("copy/0");
        IntStream.range(0, 5).forEach(each -> copy.appendAsync(new byte[1]).join());
        expect(0, "topic trim trimmed --partition 0 --before 4", "partition 0 before 4 are deleted");

        Processes.await("the deletion", () -> firstSequencesOf(trimmed).equals(List.of(4L, 4L, 4L)));
        assertEquals(List.of(1L, 1L, 1L), firstSequencesOf(copy));
        logs.drop("copy/0").join();
    }

    private static List<Long> firstSequencesOf(final OrderedLog log)
    {
        return IntStream.range(0, 3).mapToObj(id -> cluster.node(id).localMember().replica(log.logId()))
            .map(replica -> replica.map(LocalReplica::firstSequence).orElse(1L)).toList();
    }

    @Test
    void aTopicChangesItsOptionsAndGrows()
    {
        expect(0, "topic create orders --partitions 1 --replicas 1");

        expect(0, "topic alter orders --retention-age 1h --replicas 2 --partitions 2",
            "topic orders: replicas 1 -> 2, retention-age none -> 60 min",
            "partitions 1 -> 2", "before their old ones");
        Processes.await("every log has two replicas",
            () -> logs.list("orders/").join().stream().filter(log -> log.replicas().size() == 2).count() == 3);
        expect(0, "topic alter orders --retention-age 1h --partitions 2", "no change", "already has 2 partitions");
        expect(0, "topic create orders --partitions 1", "orders 2 2 60 min");

        expect(1, "topic alter orders --partitions 1 --replicas 3", "cannot have fewer, so nothing was changed");
        expect(1, "log alter orders --replicas 3", "use 'synod topic alter orders'");
        expect(1, "topic alter absent --replicas 3", "there is no topic 'absent'");
    }
}
