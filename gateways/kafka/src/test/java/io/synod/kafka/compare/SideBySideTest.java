// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.compare;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.kafka.KafkaCluster;
import io.synod.kafka.RawKafka;
import io.synod.kafka.protocol.Apis;

import static org.junit.jupiter.api.Assertions.assertEquals;

/**
 * Sends the same seeded requests to a real Kafka and to Synod, and compares all fields of the responses. The file
 * {@code differences.txt} lists the fields that may differ. {@code -Dsynod.seed} and {@code -Dsynod.steps} vary it.
 */
@Tag("long-gateways")
@Tag("slow")
@Tag("once")
class SideBySideTest
{
    private static final long SEED = Long.getLong("synod.seed", 1);
    private static final int STEPS = Integer.getInteger("synod.steps", 600);
    private static final List<Integer> SIZES = Boolean.getBoolean("synod.long") ? List.of(1, 3, 5) : List.of(1, 3);
    /** What differs because Kafka has one broker. */
    private static final Pattern PLACEMENT =
        Pattern.compile("Metadata (brokers|controllerId|topics\\.partitions\\.(leaderId|replicaNodes|isrNodes))");

    private static List<Pattern> allowedDifferences() throws IOException
    {
        try (InputStream in = SideBySideTest.class.getResourceAsStream("/differences.txt"))
        {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines()
                .filter(line -> !line.isEmpty() && !line.startsWith("#")).map(Pattern::compile).toList();
        }
    }

    @Test
    void respondsAsKafkaDoes(@TempDir final Path directory) throws Exception
    {
        List<Script.Call> theirs = null;
        for (final int size : SIZES)
        {
            try (KafkaCluster synod = KafkaCluster.startWithFixedCoordinator(size))
            {
                theirs = theirs == null ? callsOfKafka(directory, synod.apis()) : theirs;
                final List<RawKafka> brokers = new ArrayList<>();
                for (int id = 0; id < size; id++)
                {
                    brokers.add(synod.raw(id));
                }
                compare(theirs, new Script(brokers, synod.apis(), SEED).run(STEPS), size);
            }
        }
    }

    private static List<Script.Call> callsOfKafka(final Path directory, final Apis served) throws Exception
    {
        try (RealKafka kafka = new RealKafka(directory); RawKafka raw = new RawKafka(kafka.port()))
        {
            return new Script(List.of(raw), served, SEED).run(STEPS);
        }
    }

    private static void compare(final List<Script.Call> theirs, final List<Script.Call> ours, final int size)
        throws IOException
    {
        final List<Pattern> allowed = allowedDifferences();
        final Map<String, String> unexpected = new LinkedHashMap<>();
        for (int index = 0; index < Math.min(ours.size(), theirs.size()); index++)
        {
            final Script.Call call = ours.get(index);
            final Map<String, String> expected = theirs.get(index).fields();
            final String where = " in call " + index + ", " + call.request();
            Stream.concat(expected.keySet().stream(), call.fields().keySet().stream())
                .filter(path -> !Objects.equals(expected.get(path), call.fields().get(path)))
                .map(path -> call.api() + " " + path.replaceAll("\\[\\d+]", "") + ": " + expected.get(path) + " / " +
                call.fields().get(path))
                .filter(text -> allowed.stream().noneMatch(pattern -> pattern.matcher(text).matches()))
                .filter(text -> size == 1 || !PLACEMENT.matcher(text).lookingAt())
                .forEach(text -> unexpected.putIfAbsent(text.replaceAll("\\d+", ""), text + where));
        }
        assertEquals("", String.join("\n", unexpected.values()), "Kafka / Synod with " + size + " members");
        assertEquals(theirs.stream().map(Script.Call::api).toList(), ours.stream().map(Script.Call::api).toList());
    }
}
