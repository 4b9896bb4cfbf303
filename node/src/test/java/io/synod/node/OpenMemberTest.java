// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import io.synod.protocol.ConfigException;
import io.synod.support.FileTrees;
import io.synod.transport.client.Alarm;
import io.synod.transport.client.AlarmKind;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What a member needs before it serves other machines, or other users of its own. */
@Tag("slow")
final class OpenMemberTest
{
    private static final String SECRET = "51e7a0c93d6b48f2a7c05d19e3f86b24";
    private static final Duration LONG = Duration.ofSeconds(30);

    @TempDir
    private Path directory;

    private static NodeBuilder member(final String members, final Path data)
    {
        return SynodNode.builder(0, members, data).option("keys", "").option("segmentLength", "4m");
    }

    private static void assertRefused(final NodeBuilder member, final String... parts)
    {
        final String message = assertThrows(ConfigException.class, () -> member.start().close()).getMessage();
        assertTrue(Stream.of(parts).allMatch(message::contains), message);
    }

    @Test
    void beyondLoopbackAMemberNeedsCredentialsAndADisk()
    {
        OwnNetwork.run(BeyondLoopback.class, directory);
    }

    static final class BeyondLoopback
    {
        private static final String LOCAL = "0=127.0.0.1:20110";

        public static void main(final String[] args) throws Exception
        {
            final Path data = Path.of(args[0], "data");
            assertRefused(member(LOCAL, data).listen("0.0.0.0"), "listen=0.0.0.0", "SYNOD_SECRET", "open=true");
            assertRefused(member(LOCAL, data).http("0.0.0.0:9190"), "http=0.0.0.0:9190", "open=true");
            assertRefused(member("0=10.0.0.1:20110", data).listen("127.0.0.1"), "open=true");
            assertFalse(Files.exists(data));

            member(LOCAL, data).start().close();
            assertRefused(member("0=10.0.0.1:20110", data), "0=10.0.0.1:20110", "open=true");
            assertFalse(hasOpenAlarm(member(LOCAL, data).listen("0.0.0.0").open()));
            assertTrue(hasOpenAlarm(member(LOCAL, data).listen("0.0.0.0").secret(SECRET + ",open")));
            assertFalse(hasOpenAlarm(member(LOCAL, data).listen("0.0.0.0").secret(SECRET)));

            final Path memory = Files.createTempDirectory(Path.of("/dev/shm"), "data");
            try
            {
                assertRefused(member(LOCAL, memory).listen("0.0.0.0").open(), "is on tmpfs", "volatileStorage=true");
                member(LOCAL, memory).listen("0.0.0.0").open().option("volatileStorage", "true").start().close();
                member(LOCAL, memory).start().close();
            }
            finally
            {
                FileTrees.delete(memory);
            }
        }

        private static boolean hasOpenAlarm(final NodeBuilder member) throws InterruptedException
        {
            try (SynodNode node = member.start(); ClusterAdmin admin = node.clientConfig().connectAdmin())
            {
                assertTrue(node.awaitLeader(LONG));
                return admin.status(LONG).get(0).status().alarms.stream().map(Alarm::kind)
                    .anyMatch(AlarmKind.OPEN::equals);
            }
        }
    }

    @Test
    void aDirectoryThatHasHadCredentialsOpensWithoutThemOnlyOnceItsMarkIsDeleted() throws Exception
    {
        final String members = TestCluster.membersOn(TestCluster.freePorts(1));
        member(members, directory).secret(SECRET).start().close();

        assertRefused(member(members, directory), "has been used with credentials");
        assertRefused(member(members, directory).open(), "delete " + directory.resolve("secured"));

        Files.delete(directory.resolve("secured"));
        member(members, directory).start().close();
    }

    @Test
    @EnabledOnOs({ OS.LINUX, OS.MAC })
    void everythingInADirectoryThatExistedIsPrivate() throws Exception
    {
        try (SynodNode node = member(TestCluster.membersOn(TestCluster.freePorts(1)), directory).namedLogs().start())
        {
            node.append(new byte[1]).get();
        }
        try (Stream<Path> entries = Files.list(directory))
        {
            final List<Path> all = entries.toList();
            assertTrue(all.contains(directory.resolve("members")), all::toString);
            for (final Path entry : all)
            {
                assertEquals("------", PosixFilePermissions.toString(Files.getPosixFilePermissions(entry)).substring(3),
                    entry::toString);
            }
        }
    }
}
