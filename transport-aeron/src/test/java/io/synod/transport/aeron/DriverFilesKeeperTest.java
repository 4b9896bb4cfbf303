// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

import io.aeron.CncFileDescriptor;
import org.agrona.IoUtil;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** Somebody removes the files of running media drivers, as systemd does when their user logs out. */
class DriverFilesKeeperTest
{
    private static final TransportConfig CONFIG = TransportConfig.defaults();

    @TempDir
    private Path temporary;

    @BeforeEach
    void needsOpenFilesAsLinuxShowsThem()
    {
        assumeTrue(Files.isDirectory(Path.of("/proc/self/fd")), "Linux");
    }

    private static Path cncFile(final TransportDriver driver)
    {
        return Path.of(driver.directory(), CncFileDescriptor.CNC_FILE);
    }

    @Test
    void oldAndNewClientsAreServedAfterwards()
    {
        final MemberAddresses members = Sockets.members("127.0.0.1", 1);
        final Path own;
        try (Member member = new Member(members, 0); Client old = new Client(CONFIG, members, "127.0.0.1"))
        {
            final Runnable dutyCycle = () ->
            {
                member.doWork();
                old.doWork();
            };
            Await.until("connected", dutyCycle, () -> old.channels.isConnected(0));
            own = Path.of(member.driver.directory()).getParent();
            IoUtil.delete(own.toFile(), true);
            IoUtil.delete(new File(old.driver.directory()).getParentFile(), true);
            Await.until("recreated", dutyCycle,
                () -> Files.exists(cncFile(member.driver)) && Files.exists(cncFile(old.driver)));
            Await.until("reported", dutyCycle, () -> !member.errors.isEmpty());
            assertTrue(member.errors.get(0).getMessage().contains("were removed and have been recreated. systemd " +
                "removes"));

            // A launch deletes the directories of dead processes.
            try (Client next = new Client(CONFIG, members, "127.0.0.1"))
            {
                assertServed(member, old, dutyCycle);
                assertServed(member, next, () ->
                {
                    member.doWork();
                    next.doWork();
                });
            }
            assertTrue(Files.exists(own));
            TransportConfigs.connectTo(member.driver.directory()).close();
        }
        assertFalse(Files.exists(own));
    }

    private static void assertServed(final Member member, final Client client, final Runnable dutyCycle)
    {
        final byte[] frame = client.driver.directory().getBytes(StandardCharsets.US_ASCII);
        Await.until("a request arrives", () ->
        {
            dutyCycle.run();
            client.send(0, frame);
        }, () -> member.requestsInbox.holds(frame));
        Await.until("port known", dutyCycle, () -> client.channels.responseChannel(0) != null);
        try (ResponseLink link = member.ingress.openResponse(
            client.channels.responseChannel(0), client.channels.repliesStreamId(), 1 << 16))
        {
            Await.until("answered", dutyCycle, link::isConnected);
        }
    }

    @Test
    void aNamedDirectoryIsKeptToo()
    {
        final Path named = temporary.resolve("named");
        try (TransportDriver driver = TransportDriver.launch(
            CONFIG.withDriverDirectory(named.toString()), error -> {}))
        {
            final DriverFile before = DriverFile.read(named);
            IoUtil.delete(named.toFile(), true);
            Await.until("recreated", driver::doWork, () -> Files.exists(cncFile(driver)));
            assertEquals(before.pid(), DriverFile.read(named).pid());
        }
        assertFalse(Files.exists(named));
    }
}
