// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.journal.Durability;
import io.synod.transport.aeron.ClientChannels;
import io.synod.transport.aeron.MemberAddresses;
import io.synod.transport.aeron.TransportConfig;
import io.synod.transport.aeron.TransportDriver;
import io.synod.transport.client.RequestEncoder;

import static org.junit.jupiter.api.Assertions.assertTrue;

/** Clients name hosts and channels, and these names come back in the errors of the media driver. */
@Timeout(value = 2, threadMode = Timeout.ThreadMode.SEPARATE_THREAD, unit = TimeUnit.MINUTES)
final class ClientErrorsTest
{
    private static final int CLIENTS = 40;

    /** Two kinds, of each four errors as they are and one for the others. */
    private static final int MAX_DISTINCT = 10;

    /** Of the clients' own driver, which is not tested. */
    private final Queue<Throwable> complaints = new ConcurrentLinkedQueue<>();

    @TempDir
    private Path directory;

    @Test
    void clientsWithUnknownHostsDoNotFillTheLog() throws IOException
    {
        final String members = TestCluster.membersOn(TestCluster.freePorts(1));
        final NodeSetup config = Setups.of(0, members, directory.resolve("member"))
            .with(NodeOptions.SEGMENT_LENGTH, 4 << 20)
            .with(NodeOptions.DURABILITY, Durability.WRITTEN);
        final TransportConfig transport = TransportConfig.defaults();
        try (SynodNode node = Nodes.start(config);
            TransportDriver driver = TransportDriver.launch(transport, complaints::add);
            ClientChannels channels =
                new ClientChannels(driver, transport, MemberAddresses.parse(members), "127.0.0.1"))
        {
            for (int i = 1; i <= CLIENTS; i++)
            {
                final RequestEncoder client =
                    new RequestEncoder(node.setup().clientIdentity(), 0, i, channels.link(0));
                // Longer than a label may be: refused here, and asked of no name server.
                final String channel = "aeron:udp?endpoint=" + "x".repeat(64) + i + ".example:20110";
                TestCluster.await("sent", () ->
                {
                    driver.doWork();
                    channels.work();
                    channels.pollReplies((buffer, offset, length) -> complaints.clear(), 1);
                    return client.sendConnect(1000, 1001, channel);
                });
            }
            TestCluster.await("all refused", () ->
            {
                driver.doWork();
                return errorsOf(config) >= CLIENTS;
            });
            final NodeReport report = NodeReport.read(config.dataDirectory());
            assertTrue(report.errors().size() <= MAX_DISTINCT,
                report.errors().size() + " errors");
        }
    }

    private static long errorsOf(final NodeSetup config)
    {
        try
        {
            return NodeReport.read(config.dataDirectory()).counter("errors");
        }
        catch (final IOException ex)
        {
            throw new AssertionError(ex);
        }
    }
}
