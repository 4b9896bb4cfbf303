// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.Codec;
import io.synod.node.SynodNode;
import io.synod.tools.Processes.Run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** {@code synod tail} with {@code --since} and {@code --name}, and without a leader. */
@Tag("once")
@Tag("slow")
@Timeout(value = 3, unit = TimeUnit.MINUTES)
final class TailStartsTest
{
    private final String members = Processes.addresses(1).get(0);

    @TempDir
    private Path directory;

    /** Returns one column of the output: 0 sequence, 1 time, 2 text. */
    private List<String> tail(final int column, final String... options)
    {
        final Run run = Processes.synod(Stream.concat(
            Stream.of("tail", "--members", members, "--timeout", "60s"), Stream.of(options)).toArray(String[]::new));
        assertEquals(0, run.exitCode(), run.err());
        return run.out().lines().map(line -> line.split("  ", -1)[column]).toList();
    }

    @Test
    void failsIfNoLeaderConfirmsTheEndOfTheLog() throws Exception
    {
        final String pair = String.join(",", Processes.addresses(2));
        try (SynodNode first = SynodNode.builder(0, pair, directory.resolve("0")).start())
        {
            try (SynodNode second = SynodNode.builder(1, pair, directory.resolve("1")).start())
            {
                second.append("a", Codec.utf8()).get();
                first.append("b", Codec.utf8()).get();
            }

            final Run run = Processes.synod("tail", "--members", pair, "--timeout", "3s");

            assertEquals(1, run.exitCode(), run.err());
            assertTrue(run.err().contains("no leader confirmed the end of the log"), run.err());
            assertEquals(2, run.out().lines().count(), run.out());
        }
    }

    @Test
    void startsAtATimeAndResumesAName() throws Exception
    {
        try (SynodNode node = SynodNode.builder(0, members, directory).start())
        {
            for (final String text : List.of("a", "b", "c", "d", "e"))
            {
                node.append(text, Codec.utf8()).get();
            }
            final String second = tail(1, "--since", "1h").get(1);
            assertEquals(List.of("b", "c"), tail(2, "--since", second, "--limit", "2"));
            assertEquals(List.of(), tail(2, "--since", "2999-01-01T00:00:00Z"));

            assertEquals(List.of("b"), tail(2, "--name", "audit", "--move", "--since", second, "--limit", "1"));
            assertEquals(
                List.of("c"), tail(2, "--name", "audit", "--move", "--since", second, "--limit", "1", "--follow"));
            assertEquals(List.of("e"), tail(2, "--name", "audit", "--move", "--from", "5"));
            assertEquals(List.of(), tail(2, "--name", "audit", "--move"));
            node.append("f", Codec.utf8()).get();
            assertEquals(List.of("f"), tail(2, "--name", "audit", "--move"));
        }
    }
}
