// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.compare;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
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

import static org.junit.jupiter.api.Assertions.assertEquals;

/**
 * Sends the same seeded requests to a real Kafka and to Synod, and compares all fields of the responses. The file
 * {@code differences.txt} lists the fields that may differ. {@code -Dsynod.seed} and {@code -Dsynod.steps} vary it.
 */
@Tag("slow")
@Tag("once")
class SideBySideTest
{
    private static final long SEED = Long.getLong("synod.seed", 1);
    private static final int STEPS = Integer.getInteger("synod.steps", 600);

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
        final List<Script.Call> ours;
        final List<Script.Call> theirs;
        try (KafkaCluster synod = KafkaCluster.start(1); RealKafka kafka = new RealKafka(directory);
            RawKafka raw = new RawKafka(kafka.port()))
        {
            theirs = new Script(raw, synod.apis(), SEED).run(STEPS);
            ours = new Script(synod.raw(0), synod.apis(), SEED).run(STEPS);
        }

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
                .forEach(text -> unexpected.putIfAbsent(text.replaceAll("\\d+", ""), text + where));
        }
        assertEquals("", String.join("\n", unexpected.values()), "Kafka / Synod");
        assertEquals(theirs.stream().map(Script.Call::api).toList(), ours.stream().map(Script.Call::api).toList());
    }
}
