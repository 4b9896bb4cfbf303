// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.NameResolverAgent;
import io.aeron.driver.ThreadingMode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Host names that are slow to look up, or change their address. No name service is asked: names are in a map. */
@Tag("once")
@Tag("slow")
class SlowNamesTest
{
    private static final TransportConfig CONFIG = TransportConfig.defaults();

    private final Map<String, String> addresses = new ConcurrentHashMap<>();
    private final CountDownLatch isAnswered = new CountDownLatch(1);
    private final HostNames names = new HostNames(this::resolve);

    @TempDir
    private Path directory;

    private InetAddress resolve(final String host) throws UnknownHostException
    {
        if (host.startsWith("slow"))
        {
            try
            {
                isAnswered.await();
            }
            catch (final InterruptedException ex)
            {
                throw new AssertionError(ex);
            }
        }
        final String address = addresses.get(host);
        if (address == null)
        {
            throw new UnknownHostException(host);
        }
        return InetAddress.getByName(address);
    }

    @AfterEach
    void answerAll()
    {
        isAnswered.countDown();
    }

    @Test
    void aClientWhoseNameIsSlowToLookUpHoldsUpNobodyElse()
    {
        addresses.put("quick.test", "127.0.0.1");
        addresses.put("slow.test", "127.0.0.1");
        final MemberAddresses members = Sockets.members("127.0.0.1", 1);
        final List<String> asked = new CopyOnWriteArrayList<>();
        final NameResolverAgent ofTheDriver = (name, option, isAgain) ->
        {
            asked.add(name);
            return InetAddress.getLoopbackAddress();
        };
        try (MediaDriver media = MediaDriver.launch(new MediaDriver.Context()
                .aeronDirectoryName(directory.resolve("driver").toString())
                .threadingMode(ThreadingMode.SHARED)
                .nameResolver(ofTheDriver));
            TransportDriver driver = TransportConfigs.connectTo(media.aeronDirectoryName());
            ClientIngress ingress = new ClientIngress(driver, CONFIG, members, ListenAddress.of(members.address(0), ""),
                target -> false, names);
            Client client = new Client(CONFIG, members, "127.0.0.1"))
        {
            final Runnable dutyCycle = () ->
            {
                driver.doWork();
                ingress.poll((buffer, offset, length) -> true, 1);
                client.doWork();
            };
            Await.until("port known", dutyCycle, () -> client.channels.responseChannel(0) != null);
            final String channel = client.channels.responseChannel(0);
            final int streamId = client.channels.repliesStreamId();
            try (ResponseLink slow =
                    ingress.openResponse(channel.replace("127.0.0.1", "slow.test"), streamId, 1 << 16);
                ResponseLink named =
                    ingress.openResponse(channel.replace("127.0.0.1", "quick.test"), streamId, 1 << 16);
                ResponseLink unnamed = ingress.openResponse(channel, streamId, 1 << 16))
            {
                Await.until("the others are connected", dutyCycle,
                    () -> named.isConnected() && unnamed.isConnected());
                assertFalse(slow.isConnected() || slow.isFailed());
                isAnswered.countDown();
                Await.until("the slow one is connected", dutyCycle, slow::isConnected);
            }
            assertTrue(asked.stream().allMatch(Endpoint::isAddress), asked::toString);
        }
    }

    @Test
    void aPeerWhoseNameIsSlowToLookUpHoldsUpNobodyElse()
    {
        final MemberAddresses members = MemberAddresses.parse(
            Sockets.members("127.0.0.1", 2) + ",2=slow.test:20110,3=unknown.test:20110");
        try (Member a = new Member(CONFIG, members, 0, names); Member b = new Member(members, 1))
        {
            Await.until("connected", () ->
            {
                a.doWork();
                b.doWork();
            }, () -> a.peers.isConnected(1) && !a.errors.isEmpty());
            assertEquals("no stream to unknown.test:20110: host 'unknown.test' cannot be resolved; " +
                "retrying", a.errors.get(0).getMessage());
            assertFalse(a.peers.isConnected(2) || a.peers.isConnected(3));
        }
    }

    @Test
    void aPeerThatMovesToAnotherAddressIsFoundByItsName()
    {
        final MemberAddresses members =
            MemberAddresses.parse(Sockets.members("127.0.0.1", 2).toString().replaceFirst(",1=[^:]*", ",1=peer.test"));
        addresses.put("peer.test", "127.0.0.1");
        try (Member a = new Member(CONFIG, members, 0, names))
        {
            reaches(a, members);
            addresses.put("peer.test", "127.0.0.2");
            reaches(a, members);
        }
    }

    /** Two processes have the same port at different addresses: the old one still answers. */
    @Test
    void aPeerThatIsSoughtIsFollowedToItsNewAddressAtOnce()
    {
        final MemberAddresses members =
            MemberAddresses.parse(Sockets.members("127.0.0.1", 2).toString().replaceFirst(",1=[^:]*", ",1=peer.test"));
        addresses.put("peer.test", "127.0.0.1");
        try (Member a = new Member(CONFIG, members, 0, names); Member old = new Member(CONFIG, members, 1, names))
        {
            final Runnable dutyCycle = () ->
            {
                a.doWork();
                old.doWork();
            };
            Await.until("connected", dutyCycle, () -> a.peers.isConnected(1));
            addresses.put("peer.test", "127.0.0.2");
            try (Member moved = new Member(CONFIG, members, 1, names))
            {
                final byte[] frame = "moved".getBytes(StandardCharsets.US_ASCII);
                Await.until("reached at its new address", () ->
                {
                    dutyCycle.run();
                    moved.doWork();
                    a.peers.findAgain(1);
                    a.send(1, frame);
                }, () -> moved.peersInbox.holds(frame));
            }
        }
    }

    private void reaches(final Member a, final MemberAddresses members)
    {
        final byte[] frame = addresses.toString().getBytes(StandardCharsets.US_ASCII);
        try (Member b = new Member(CONFIG, members, 1, names))
        {
            Await.until("reached at " + addresses, Await.idling(() ->
            {
                a.doWork();
                b.doWork();
                a.send(1, frame);
            }), () -> b.peersInbox.holds(frame));
        }
    }
}
