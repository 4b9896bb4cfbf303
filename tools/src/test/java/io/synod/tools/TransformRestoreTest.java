// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

import org.agrona.CloseHelper;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.Codec;
import io.synod.LogOptions;
import io.synod.NamedLogs;
import io.synod.messaging.AtomicAppender;
import io.synod.node.SynodNode;
import io.synod.testing.LocalCluster;
import io.synod.testkit.Steady;
import io.synod.tools.Processes.Run;
import io.synod.tools.backup.MixedBackups;
import io.synod.topics.ConsumerOptions;
import io.synod.topics.Producer;
import io.synod.topics.ProducerRecord;
import io.synod.topics.Topic;
import io.synod.topics.TopicConsumer;
import io.synod.topics.TopicListener;
import io.synod.topics.Topics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Restores backups in which some logs of a transform come from replicas that lagged. */
@Tag("once")
@Tag("slow")
final class TransformRestoreTest
{
    @TempDir
    private static Path backups;
    @TempDir
    private Path directory;

    @BeforeAll
    static void backUpTwice() throws Exception
    {
        try (LocalCluster cluster = Steady.of(LocalCluster.builder(1)::option).namedLogs().start())
        {
            for (final String value : List.of("a", "b"))
            {
                transform(cluster.node(0).logs(), value);
                // A later snapshot would hide the commands that an output gets again.
                final List<String> logs = "a".equals(value) ? List.of("appender", "in/groups", "out/0") : List.of();
                for (final String log : logs)
                {
                    synod("snapshot take --log " + log + " --members " + cluster.members());
                }
                synod("backup --timeout 100s --members " + cluster.members() + " " + backups.resolve(value));
            }
        }
    }

    private static String synod(final String words)
    {
        final Run run = Processes.synod(words.split(" "));
        assertEquals(0, run.exitCode(), run.out() + run.err());
        return run.err();
    }

    /** Sends a value, and returns all outputs up to its own. */
    private static List<String> transform(final NamedLogs logs, final String value) throws Exception
    {
        final AtomicAppender appender = AtomicAppender.open(logs, "appender").get();
        final Topic input = Topics.on(logs).create("in", 1).get();
        final Topic output = Topics.on(logs).create("out", 1, appender.targetOptions(LogOptions.defaults())).get();
        final Producer<String> copies = output.producer(Codec.utf8());
        final List<String> read = new ArrayList<>();
        input.producer(Codec.utf8()).send(null, value).get();
        try (TopicListener listener = input.transform(ConsumerOptions.group("g"), Codec.utf8(), appender,
            record -> List.of(copies.encode(ProducerRecord.of("k", record.value()))));
            TopicConsumer all =
                output.consumer(ConsumerOptions.noGroup(), Codec.utf8(), each -> read.add(each.value())))
        {
            while (!read.contains(value))
            {
                assertEquals(1, all.poll(1, Duration.ofSeconds(30)), read + ", " + listener.completion());
            }
        }
        return read;
    }

    /** Restores two members, which form no log unless both have repaired it alike. */
    private List<String> outputsAfterRestore(final Set<String> lagging, final String warning, final String... options)
        throws Exception
    {
        final Path backup = directory.resolve("backup");
        MixedBackups.write(backups.resolve("b"), backups.resolve("a"), lagging, backup);
        final String members = String.join(",", Processes.addresses(2));
        final List<SynodNode> nodes = new ArrayList<>();
        final StringBuilder warnings = new StringBuilder();
        try
        {
            for (int id = 0; id < 2; id++)
            {
                final Path data = directory.resolve("data" + id);
                warnings.append(synod("restore " + backup + " --allow-incomplete --id " + id + " --members " + members +
                    " --dir " + data + " " + String.join(" ", options)));
                assertTrue(Files.notExists(data.resolve("repair")));
                nodes.add(SynodNode.builder(id, members, data).namedLogs().start());
            }
            final List<String> outputs = transform(nodes.get(0).logs(), "c");
            assertTrue(warnings.toString().contains(warning), outputs + " after " + warnings);
            return outputs;
        }
        finally
        {
            CloseHelper.closeAll(nodes);
        }
    }

    @Test
    void aGroupThatIsAheadOfItsOutputsMovesBack() throws Exception
    {
        assertEquals(List.of("a", "b", "c"),
            outputsAfterRestore(Set.of("appender", "out/0"), "moved back from 3 to 2"));
    }

    @Test
    void anOutputThatIsAheadOfItsAppenderDropsNoNewRecord() throws Exception
    {
        assertEquals(List.of("a", "b", "b", "c"), outputsAfterRestore(Set.of("appender"), "may append them again"));
    }

    @Test
    void anOutputThatTheOperatorHasShortenedStaysShort() throws Exception
    {
        assertEquals(List.of("a", "c"), outputsAfterRestore(Set.of(), "ends at 1", "--through=out/0=1"));
    }

    @Test
    void anOutputThatIsBehindItsAppenderGetsItsRecordsAgain() throws Exception
    {
        assertEquals(List.of("a", "b", "c"), outputsAfterRestore(Set.of("out/0"), "no consistent cut"));
    }
}
