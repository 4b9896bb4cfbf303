// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.processes.FreePorts;
import io.synod.tree.TreeMachine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The same calls to Synod and to a real ZooKeeper: all fields of all answers and events are the same. */
@Tag("slow")
class SideBySideTest
{
    @TempDir
    private Path directory;

    private static List<String> calls() throws IOException
    {
        try (var in = SideBySideTest.class.getResourceAsStream("/calls.txt"))
        {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
        }
    }

    @Test
    void answersAndEventsAreThoseOfAZooKeeper() throws Exception
    {
        final List<String> calls = calls();
        final Path target = Path.of("target");
        final List<String> expected;
        try (RealServer server = RealServer.start(directory.resolve("real")))
        {
            expected = Transcript.of(server.port(), calls);
            Files.write(target.resolve("answers-of-zookeeper.txt"), expected);
        }
        try (SynodServer server = SynodServer.start(directory))
        {
            check(expected, Transcript.of(server.port(), calls), target.resolve("answers-of-synod.txt"));
        }
        final String members = FreePorts.members(1);
        try (SynodServer member = SynodServer.start(0, members, directory.resolve("apart"), new TreeMachine(), null);
            SynodServer apart = SynodServer.apart(members).awaitServing())
        {
            check(expected, Transcript.of(apart.port(), calls), target.resolve("answers-of-synod-apart.txt"));
            assertNotEquals(member.port(), apart.port());
        }
    }

    private static void check(final List<String> expected, final List<String> seen, final Path file) throws IOException
    {
        Files.write(file, seen);
        assertTrue(seen.size() > 100, () -> "only " + seen.size() + " lines");
        assertEquals(String.join("\n", expected), String.join("\n", seen));
    }
}
