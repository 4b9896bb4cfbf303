// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.synod.journal.Durability;
import io.synod.protocol.ConfigException;
import io.synod.testkit.Steady;
import io.synod.transport.client.MemberChange;
import io.synod.transport.keys.KeyFile;
import io.synod.transport.keys.Keys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A member that does not have the address at which others reach it. */
@Timeout(value = 1, threadMode = Timeout.ThreadMode.SEPARATE_THREAD, unit = TimeUnit.MINUTES)
@Tag("slow")
final class ListenTest
{
    private static final byte[] COMMAND = { 1, 2, 3 };
    private static final Duration LONG = Duration.ofSeconds(30);

    @TempDir
    private Path directory;

    private NodeBuilder builder(final int id, final String members)
    {
        return Steady.of(SynodNode.builder(id, members, directory.resolve("member" + id))::option)
            .durability(Durability.WRITTEN).option("segmentLength", "4m");
    }

    /** Others reach one port of member 1 and no other, and only at an address that it does not have. */
    @ParameterizedTest
    @ValueSource(booleans = { false, true })
    void aMemberBehindAPortMappingTakesPartAndAppends(final boolean hasKeys) throws Exception
    {
        final int[] ports = TestCluster.freePorts(3);
        final String members = "0=127.0.0.1:" + ports[0] + ",1=127.0.0.2:" + ports[1];
        final Path keys = directory.resolve("cluster.keys");
        KeyFile.write(keys, Keys.create());
        final String file = hasKeys ? keys.toString() : "";
        final ClientConfig open = SynodClient.builder(members).config();
        final InetAddress outer = InetAddress.getByAddress(new byte[] { 127, 0, 0, 2 });
        try (PortMapping mapping = new PortMapping(new InetSocketAddress(outer, ports[1]),
                new InetSocketAddress(InetAddress.getLoopbackAddress(), ports[2]));
            SynodNode near = builder(0, members).option("keys", file).start();
            SynodNode mapped = builder(1, members).option("keys", file).listen("127.0.0.1:" + ports[2]).start();
            ClusterAdmin admin = open.withTransport(open.transport().withKeys(file)).connectAdmin())
        {
            assertTrue(near.awaitLeader(LONG) && mapped.awaitLeader(LONG));
            for (final int leader : new int[] { 0, 1 })
            {
                admin.change(MemberChange.TRANSFER, leader, LONG);
                for (final SynodNode node : List.of(near, mapped))
                {
                    assertTrue(node.append(COMMAND).get() > 0);
                }
            }
            TestCluster.assertDecided(4, mapped);
            assertTrue(admin.status(LONG).stream().allMatch(answer -> answer.status() != null));
            assertTrue(mapping.passed() > 0);
        }
    }

    @Test
    void listensAtAllAddressesOfTheMachine()
    {
        OwnNetwork.run(AtAllAddresses.class, directory);
    }

    static final class AtAllAddresses
    {
        public static void main(final String[] args) throws Exception
        {
            try (SynodNode node = SynodNode.builder(0, "0=127.0.0.1:20110", Path.of(args[0], "member"))
                    .option("segmentLength", "4m").listen("0.0.0.0").open().start();
                SynodClient client = node.clientConfig().connect())
            {
                assertTrue(node.awaitLeader(LONG));
                assertEquals("127.0.0.1", node.clientConfig().responseHost());
                assertEquals(1, client.append(COMMAND).get());
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "10.0.0.1:0     | has port '0', must be a number in [1, 65535]",
        "fd00::2        | has host 'fd00:', an IPv6 address must be in brackets: [::1]:20110",
        "224.0.0.1      | has host '224.0.0.1', a multicast address, must be a unicast address",
        ":20110         | has host '', must be a name or an address of letters, digits, '.', '-' and '_'",
        "10.0.0.300     | has host '10.0.0.300', must be four numbers up to 255 if it is an IPv4 address" })
    void aWrongAddressIsRefusedBeforeAnythingIsOpened(final String address, final String problem)
    {
        final ConfigException refusal = assertThrows(
            ConfigException.class, () -> builder(0, "0=127.0.0.1:20110").listen(address).start());
        assertEquals("listen=" + address + ' ' + problem +
            "; it is the address to bind to, for example 0.0.0.0 or 10.0.0.1:20110", refusal.getMessage());
        assertFalse(Files.exists(directory.resolve("member0")));
    }

    @ParameterizedTest
    @CsvSource({ "10.0.0.1,10.0.0.1:20110", "[fd00::2],[fd00::2]:20110", "[::]:7,[::]:7", "eth:8,eth:8" })
    void aHostAloneHasThePortThatOthersKnow(final String address, final String endpoint)
    {
        assertEquals(endpoint, builder(0, "0=192.0.2.1:20110").listen(address).setup().listenAddress().endpoint());
    }

    @Test
    void anAddressOfAnotherMachineIsRefused()
    {
        final ConfigException refusal = assertThrows(
            ConfigException.class, () -> builder(0, "0=127.0.0.1:20110").listen("192.0.2.1").start());
        assertTrue(refusal.getMessage().startsWith("listen=192.0.2.1:20110 cannot be bound, "),
            refusal::getMessage);
        assertFalse(Files.exists(directory.resolve("member0")));
    }
}
