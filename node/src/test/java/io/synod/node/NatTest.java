// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

import io.aeron.driver.DataPacketDispatcher;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ReceiveChannelEndpointSupplier;
import io.aeron.driver.media.ReceiveChannelEndpoint;
import io.aeron.driver.media.UdpChannel;
import org.agrona.CloseHelper;
import org.agrona.concurrent.status.AtomicCounter;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.synod.Consistency;
import io.synod.ReplicatedStateMachine;
import io.synod.Start;
import io.synod.Subscription;
import io.synod.backup.BackupWriter;
import io.synod.download.BackupClient;
import io.synod.journal.Durability;
import io.synod.transport.aeron.DriverMode;
import io.synod.transport.driver.EndpointSuppliers;
import io.synod.transport.driver.ReceiveEndpoint;
import io.synod.transport.keys.KeyFile;
import io.synod.transport.keys.Keys;
import io.synod.transport.keys.Party;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

/** A client that receives nothing but the replies to its own datagrams, and whose addresses the member never sees. */
@Tag("slow")
@Tag("once")
@Timeout(value = 1, threadMode = Timeout.ThreadMode.SEPARATE_THREAD, unit = TimeUnit.MINUTES)
final class NatTest
{
    private static final Duration LONG = Duration.ofSeconds(20);
    /** Several of them exceed a receiver's window, so the streams need status messages in both directions. */
    private static final int COMMAND_LENGTH = 200_000;
    private static final int COMMANDS = 8;

    private static volatile int natPort;

    @TempDir
    private Path directory;
    private PortMapping nat;
    private SynodNode node;
    private NodeBuilder builder;

    /** Makes the clients' sockets, which have no fixed port, unreachable except through the NAT. */
    public static final class PrivateSockets implements ReceiveChannelEndpointSupplier
    {
        @Override
        public ReceiveChannelEndpoint newInstance(
            final UdpChannel channel,
            final DataPacketDispatcher dispatcher,
            final AtomicCounter status,
            final MediaDriver.Context context)
        {
            return new ReceiveEndpoint(channel, dispatcher, status, context)
            {
                @Override
                protected boolean losesDatagram(final InetSocketAddress source)
                {
                    return channel.remoteData().getPort() == 0 && source.getPort() != natPort;
                }
            };
        }
    }

    private static final class Echo implements ReplicatedStateMachine
    {
        @Override
        public void onCommand(final Command command, final Reply reply)
        {
            reply.reply(command.buffer(), command.offset(), 1);
        }

        @Override
        public void onQuery(final Query query, final Reply reply)
        {
            reply.reply(query.buffer(), query.offset(), query.length());
        }
    }

    private ClientConfig start(final boolean hasKeys, final DriverMode mode, final String listenHost)
        throws IOException
    {
        new EndpointSuppliers(EndpointSuppliers.DEFAULT.senders(), new PrivateSockets()).install();
        final int[] ports = TestCluster.freePorts(2);
        natPort = ports[0];
        final InetAddress loopback = InetAddress.getLoopbackAddress();
        nat = new PortMapping(new InetSocketAddress(loopback, natPort), new InetSocketAddress(loopback, ports[1]));
        final Keys keys = Keys.create();
        final Path ofMember = directory.resolve("cluster.keys");
        final Path ofClient = directory.resolve("client.keys");
        KeyFile.write(ofMember, keys);
        KeyFile.write(ofClient, keys.forClient(Party.client("laptop", Party.Right.parse("append,read,administer"))));
        final String members = TestCluster.membersOn(natPort);
        builder = SynodNode.builder(0, members, directory.resolve("member")).listen(listenHost + ":" + ports[1])
            .durability(Durability.WRITTEN).option("segmentLength", "4m").option("transport.driverMode", mode.name())
            .option("keys", hasKeys ? ofMember.toString() : "").option("open", Boolean.toString(!hasKeys));
        node = builder.stateMachine(new Echo()).start();
        final ClientConfig config = SynodClient.builder(members).config();
        return config.withTransport(
            config.transport().withDriverMode(mode).withKeys(hasKeys ? ofClient.toString() : ""));
    }

    @AfterEach
    void stop()
    {
        EndpointSuppliers.DEFAULT.install();
        CloseHelper.closeAll(node, nat);
    }

    @ParameterizedTest
    @CsvSource({ "false,INVOKER", "true,INVOKER", "true,DEDICATED" })
    void appendsQueriesAndSubscribesWhileTheMappingChanges(final boolean hasKeys, final DriverMode mode)
        throws Exception
    {
        final long[] read = { 0 };
        try (SynodClient client = start(hasKeys, mode, "127.0.0.1").connect();
            Subscription log =
                client.subscribe(Start.beginning(), (sequence, timeNs, session, buffer, offset, length) ->
                    assertEquals(++read[0], sequence)))
        {
            for (int round = 1; round <= 2; round++)
            {
                final long last = (long)round * COMMANDS;
                for (long sequence = last - COMMANDS + 1; sequence <= last; sequence++)
                {
                    assertEquals(sequence, append(client));
                }
                final byte[] query = { (byte)round };
                assertArrayEquals(query, client.query(query, Consistency.LINEARIZABLE).get());
                TestCluster.await("all commands read", () -> log.poll(COMMANDS) >= 0 && read[0] == last);
                nat.changeMappings();
            }
        }
    }

    private static long append(final SynodClient client) throws Exception
    {
        return client.append(new byte[COMMAND_LENGTH]).get(LONG.toSeconds(), TimeUnit.SECONDS);
    }

    @Test
    void getsStatusAndABackupAndSurvivesTheMembersRestart() throws Exception
    {
        final ClientConfig config = start(true, DriverMode.INVOKER, "127.0.0.1");
        try (SynodClient client = config.connect();
            ClusterAdmin admin = config.connectAdmin())
        {
            assertEquals(1, append(client));
            node.close();
            node = builder.stateMachine(new Echo()).start();
            assertEquals(2, append(client));
            assertNotNull(admin.status(LONG).get(0).status());
        }
        try (BackupWriter writer = BackupWriter.create(directory.resolve("backup"), false);
            BackupClient client = new BackupClient(config.newDedicatedLoop(), 64 << 20))
        {
            assertNull(client.copy(0, 1, writer, () -> false));
            assertEquals(2, writer.finish().lastSequence());
        }
    }

    @Test
    void allStreamsWorkOnAPathThatDropsLongDatagrams() throws Exception
    {
        final ClientConfig config = start(true, DriverMode.INVOKER, "127.0.0.1");
        nat.limitLength(1280 - 48);
        final long[] read = { 0 };
        try (SynodClient client = config.connect())
        {
            assertEquals(1, append(client));
        }
        try (BackupWriter writer = BackupWriter.create(directory.resolve("backup"), false);
            BackupClient client = new BackupClient(config.newDedicatedLoop(), 64 << 20))
        {
            // The first attempt finds the limit. 'synod backup' asks each member twice, too.
            if (client.copy(0, 1, writer, () -> false) != null)
            {
                assertNull(client.copy(0, 1, writer, () -> false));
            }
        }
        node.close();
        node = builder.stateMachine(new Echo()).start();
        try (SynodClient client = config.connect())
        {
            final byte[] query = new byte[4000];
            assertArrayEquals(
                query, client.query(query, Consistency.LINEARIZABLE).get(LONG.toSeconds(), TimeUnit.SECONDS));
            try (Subscription log =
                client.subscribe(Start.beginning(), (sequence, timeNs, session, buffer, at, length) -> read[0]++))
            {
                TestCluster.await("the command read", () -> log.poll(1) >= 0 && read[0] == 1);
            }
        }
    }

    @Test
    void reachesAMemberThatListensAtAllAddresses()
    {
        OwnNetwork.run(AtAllAddresses.class, directory);
    }

    static final class AtAllAddresses
    {
        public static void main(final String[] args) throws Exception
        {
            final NatTest test = new NatTest();
            test.directory = Path.of(args[0]);
            try (SynodClient client = test.start(false, DriverMode.INVOKER, "0.0.0.0").connect())
            {
                assertEquals(1, append(client));
            }
            finally
            {
                test.stop();
            }
        }
    }
}
