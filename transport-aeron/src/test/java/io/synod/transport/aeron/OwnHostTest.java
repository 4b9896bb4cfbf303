// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;

import io.synod.protocol.ConfigException;
import io.synod.testkit.JavaProcess;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** The name of this machine is 127.0.1.1 here, as on Debian, and another address for everybody else. */
class OwnHostTest
{
    private static final String ADDRESS = "10.99.0.1";
    private static final int PORT = 20110;

    /** A network with nobody else in it. */
    private static final String IN_NETWORK = "ip link set lo up && ip link add d0 type veth peer name d1 && " +
        "ip addr add " + ADDRESS + "/24 dev d0 && ip link set d0 up && ip link set d1 up && exec \"$@\"";

    private static final HostNames NAMES = new HostNames(OwnHostTest::resolve);

    private static InetAddress resolve(final String host) throws UnknownHostException
    {
        final String address =
            Map.of("own.test", "127.0.1.1", "local.test", "127.0.0.1", "other.test", "10.99.0.2").get(host);
        if (address == null)
        {
            throw new UnknownHostException(host);
        }
        return InetAddress.getByName(address);
    }

    /** A member with two clients, one on its machine and one that knows its other address. */
    static final class Members
    {
        private Members()
        {
        }

        public static void main(final String[] args)
        {
            final TransportConfig config = TransportConfig.defaults();
            final MemberAddresses members = MemberAddresses.parse("0=own.test:" + PORT + ",1=other.test:" + PORT);
            try (Member member = new Member(config, members, 0, NAMES))
            {
                for (final String address : new String[]{"127.0.1.1", ADDRESS})
                {
                    final byte[] frame = address.getBytes(StandardCharsets.US_ASCII);
                    try (Client client =
                        new Client(config, MemberAddresses.parse("0=" + address + ":" + PORT), "127.0.0.1"))
                    {
                        Await.until("reached at " + address, () ->
                        {
                            member.doWork();
                            client.doWork();
                            client.send(0, frame);
                        }, () -> member.requestsInbox.holds(frame));
                        System.out.print(address + " ");
                    }
                }
            }
        }
    }

    @Test
    void listensWhereOthersLookForItAndWhereThisMachineDoes() throws Exception
    {
        assumeTrue(JavaProcess.isDone("unshare", "-n", "ip", "link", "set", "lo", "up"), "needs root, and ip");
        assertEquals("127.0.1.1 " + ADDRESS + " ", JavaProcess.outputOf(JavaProcess.smallWithin(
            List.of("unshare", "-n", "sh", "-c", IN_NETWORK, "sh"), List.of(), Members.class)));
    }

    /** Prints the host that a client with the default names to members on another machine, and on its own. */
    static final class DefaultClients
    {
        private DefaultClients()
        {
        }

        public static void main(final String[] args)
        {
            for (final String host : List.of("10.99.0.2", "other.test", ADDRESS, "own.test"))
            {
                final TransportConfig config = TransportConfig.defaults();
                final MemberAddresses members = MemberAddresses.parse("0=unknown.test:1,1=" + host + ":" + PORT);
                try (TransportDriver driver = TransportDriver.launch(config, error -> {});
                    ClientChannels channels = new ClientChannels(driver, config, members, NAMES, "127.0.0.1"))
                {
                    Await.until("port known", () ->
                    {
                        driver.doWork();
                        channels.work();
                    }, () -> channels.responseChannel(1) != null);
                    System.out.print(channels.responseChannel(1).replaceAll(".*=|:.*", "") + " ");
                }
            }
        }
    }

    @Test
    void aClientFindsItsAddressIfAMemberIsOnAnotherMachine() throws Exception
    {
        assumeTrue(JavaProcess.isDone("unshare", "-n", "ip", "link", "set", "lo", "up"), "needs root, and ip");
        assertEquals(ADDRESS + " " + ADDRESS + " 127.0.0.1 127.0.0.1 ", JavaProcess.outputOf(JavaProcess.smallWithin(
            List.of("unshare", "-n", "sh", "-c", IN_NETWORK, "sh"), List.of(), DefaultClients.class)));
    }

    @Test
    void aClusterOnOneMachineStaysThere()
    {
        assertNull(OwnHost.addressForOthers(NAMES, "own.test",
            MemberAddresses.parse("0=own.test:1,1=own.test:2,2=127.0.0.1:3,3=local.test:4"), "members"));
        assertNull(OwnHost.addressForOthers(NAMES, "own.test",
            MemberAddresses.parse("0=own.test:1,1=unknown.test:2,2=local.test:3"), "members"));
    }

    @Test
    void aNameCountsAsLoopbackOnlyIfItResolvesToThat()
    {
        final MemberAddresses local = MemberAddresses.parse("0=own.test:1,1=local.test:2");
        assertFalse(OwnHost.isBeyondLoopback(NAMES, ListenAddress.of(local.address(0), ""), local));
        assertTrue(OwnHost.isBeyondLoopback(NAMES, ListenAddress.of(local.address(0), "other.test"), local));
    }

    @Test
    void saysWhatIsWrongIfNobodyElseIsKnown()
    {
        final ConfigException error = assertThrows(ConfigException.class, () -> OwnHost.addressForOthers(
            NAMES, "own.test", MemberAddresses.parse("0=own.test:1,1=unknown.test:2"), "members: '0=own.test:1'"));
        final String refusal = error.getMessage();
        assertEquals(ConfigException.Prospect.LATER, error.prospect());
        assertTrue(refusal.startsWith("members: '0=own.test:1' means 127.0.1.1 on this machine"), refusal);
        assertTrue(refusal.endsWith("remove 'own.test' from the 127.0.1.1 line in /etc/hosts, or use an IP address " +
            "instead of the name"), refusal);
    }
}
