// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

import io.aeron.driver.DefaultSendChannelEndpointSupplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.testkit.LongForm;
import io.synod.transport.driver.EndpointSuppliers;
import io.synod.transport.driver.RouteSockets;
import io.synod.transport.driver.SealedSockets;
import io.synod.transport.driver.StreamIds;
import io.synod.transport.keys.KeyFile;
import io.synod.transport.keys.Keys;
import io.synod.transport.keys.Party;
import io.synod.transport.keys.Party.Right;

import static io.synod.transport.aeron.TransportConfigs.withPeerTermLength;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Members and clients with keys, over real sockets. */
@Tag("long-rest")
@Tag("slow")
final class SealedSocketsTest
{
    private static final Party BILLING = Party.client("billing", EnumSet.of(Right.APPEND));
    private static final int SECONDS = LongForm.count(3, 60);

    @TempDir
    private Path directory;
    private TransportConfig ofMembers;
    private TransportConfig ofClient;

    @BeforeEach
    void makeKeys()
    {
        final Keys keys = Keys.create();
        ofMembers = with("cluster.keys", keys);
        ofClient = with("billing.keys", keys.forClient(BILLING));
    }

    private TransportConfig with(final String name, final Keys keys)
    {
        final Path file = directory.resolve(name);
        KeyFile.write(file, keys);
        return TransportConfig.defaults().withKeys(file.toString());
    }

    private static byte[] frame(final int number)
    {
        return ("frame " + number).getBytes(StandardCharsets.US_ASCII);
    }

    private static List<String> texts(final Inbox inbox)
    {
        return inbox.frames.stream().map(frame -> new String(frame, StandardCharsets.US_ASCII)).toList();
    }

    /** A pause of this thread counts as 10 ms at most, so that the drivers get their turns on a busy machine too. */
    private static void runFor(final long ms, final Runnable dutyCycle)
    {
        long leftNs = ms * 1_000_000;
        while (leftNs > 0)
        {
            final long startNs = System.nanoTime();
            dutyCycle.run();
            leftNs -= Math.min(System.nanoTime() - startNs, 10_000_000);
        }
    }

    @Test
    void membersHearEachOtherAndTheirClients()
    {
        final MemberAddresses members = Sockets.members("127.0.0.1", 2);
        try (Member left = new Member(ofMembers, members, 0); Member right = new Member(ofMembers, members, 1);
            Client client = new Client(ofClient, members, "127.0.0.1"))
        {
            final Runnable all = () ->
            {
                left.doWork();
                right.doWork();
                client.doWork();
            };
            Await.until("sent to the peer", all, () -> left.send(1, frame(1)));
            Await.until("received by the peer", all, () -> right.peersInbox.holds(frame(1)));
            Await.until("requested", all, () -> client.send(0, frame(2)));
            Await.until("the request is there", all, () -> left.requestsInbox.holds(frame(2)));
            assertEquals(BILLING, left.ingress.sender());
            try (ResponseLink answers = left.ingress.openResponse(
                client.channels.responseChannel(0), client.channels.repliesStreamId(), 1 << 16))
            {
                Await.until("answered", all, () -> Client.offer(answers, frame(3)));
                Await.until("the answer is there", all, () -> client.repliesInbox.holds(frame(3)));
            }
            assertEquals(0, left.driver.sealed.sessions.refused() + right.driver.sealed.sessions.refused());
        }
    }

    /** All streams to an address share a socket. */
    @Test
    void aClientThatNamesTheAddressOfAnotherDoesNotGetItsAnswers()
    {
        final MemberAddresses members = Sockets.members("127.0.0.1", 1);
        final Keys ofOther = KeyFile.read(Path.of(ofMembers.keys()))
            .forClient(Party.client("other", EnumSet.of(Right.READ)));
        try (Member member = new Member(ofMembers, members, 0);
            Client other = new Client(with("other.keys", ofOther), members, "127.0.0.1");
            Client client = new Client(ofClient, members, "127.0.0.1"))
        {
            final Runnable all = () ->
            {
                member.doWork();
                other.doWork();
                client.doWork();
            };
            Await.until("requested", all, () -> other.send(0, frame(1)));
            Await.until("the request is there", all, () -> member.requestsInbox.holds(frame(1)));
            final String address = client.channels.responseChannel(0);
            try (ResponseLink wrong = member.ingress.openResponse(address, other.channels.repliesStreamId(), 1 << 16))
            {
                Await.until("opened", all, () -> !wrong.isOpening());
                Await.until("requested", all, () -> client.send(0, frame(2)));
                Await.until("the request is there", all, () -> member.requestsInbox.holds(frame(2)));
                try (ResponseLink answers =
                    member.ingress.openResponse(address, client.channels.repliesStreamId(), 1 << 16))
                {
                    Await.until("answered", all, () -> Client.offer(answers, frame(3)));
                    Await.until("the answer is there", all, () -> client.repliesInbox.holds(frame(3)));
                }
            }
        }
    }

    @Test
    void aChangedFileThatWasRefusedCountsWhenItIsMended() throws Exception
    {
        final Path file = Path.of(ofMembers.keys());
        try (Member member = new Member(ofMembers, Sockets.members("127.0.0.1", 1), 0))
        {
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
            Files.writeString(file, "withdrawn billing\n", StandardOpenOption.APPEND);
            Await.until("refused", member::doWork, () -> !member.errors.isEmpty());

            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
            Await.until("read", member::doWork, () -> member.driver.keys().toString().endsWith("withdrawn billing"));
            assertEquals(1, member.errors.size());
        }
    }

    @Test
    void socketsThatWouldSendWithoutKeysAreRefused()
    {
        new EndpointSuppliers(new DefaultSendChannelEndpointSupplier(), EndpointSuppliers.DEFAULT.receivers())
            .install();
        try
        {
            try (Member member = new Member(ofMembers, Sockets.members("127.0.0.1", 2), 0))
            {
                Await.until("refused", member::doWork, () -> member.errors.stream()
                    .anyMatch(error -> error.getMessage().contains("would send unencrypted")));
            }
        }
        finally
        {
            EndpointSuppliers.DEFAULT.install();
        }
    }

    /** As people do it: members, clients, members again. */
    @Test
    void aNewSecretInterruptsNoStream() throws Exception
    {
        final Path file = Files.copy(
            Path.of(ofMembers.keys()), directory.resolve("next.keys"), StandardCopyOption.COPY_ATTRIBUTES);
        final MemberAddresses members = Sockets.members("127.0.0.1", 2);
        try (Member left = new Member(ofMembers, members, 0); Member right = new Member(ofMembers, members, 1);
            Client client = new Client(ofClient, members, "127.0.0.1"))
        {
            final Runnable all = () ->
            {
                left.doWork();
                right.doWork();
                client.doWork();
            };
            Await.until("requested", all, () -> client.send(0, frame(0)));
            Await.until("the request is there", all, () -> left.requestsInbox.holds(frame(0)));
            try (ResponseLink answers = left.ingress.openResponse(
                client.channels.responseChannel(0), client.channels.repliesStreamId(), 1 << 16))
            {
                final IntConsumer talk = number ->
                {
                    final byte[] frame = frame(number);
                    Await.until("requested", all, () -> client.send(0, frame));
                    Await.until("answered", all, () -> Client.offer(answers, frame));
                    Await.until("sent to the right", all, () -> left.send(1, frame));
                    Await.until("sent to the left", all, () -> right.send(0, frame));
                    Await.until("all received", all, () -> left.requestsInbox.holds(frame) &&
                        client.repliesInbox.holds(frame) && right.peersInbox.holds(frame) &&
                        left.peersInbox.holds(frame));
                };
                talk.accept(1);
                final Keys both = KeyFile.renew(file);
                left.driver.sealed.sessions.replace(both);
                right.driver.sealed.sessions.replace(both);
                client.driver.sealed.sessions.replace(both.forClient(BILLING));
                talk.accept(2);
                runFor(500, all);

                final Keys last = KeyFile.retire(file);
                left.driver.sealed.sessions.replace(last);
                right.driver.sealed.sessions.replace(last);
                talk.accept(3);
                runFor(500, all);
                talk.accept(4);
                assertEquals(0, left.driver.sealed.sessions.refused() + right.driver.sealed.sessions.refused() +
                    client.driver.sealed.sessions.refused());
            }
        }
    }

    @Test
    void withoutTheRightKeysNothingArrives()
    {
        final MemberAddresses members = Sockets.members("127.0.0.1", 1);
        try (Member member = new Member(ofMembers, members, 0);
            Client open = new Client(TransportConfig.defaults(), members, "127.0.0.1");
            Client wrong = new Client(with("other.keys", Keys.create().forClient(BILLING)), members, "127.0.0.1"))
        {
            runFor(1000, () ->
            {
                member.doWork();
                open.doWork();
                wrong.doWork();
                assertFalse(open.send(0, frame(1)));
                assertFalse(wrong.send(0, frame(2)));
            });
            assertTrue(member.driver.sealed.sessions.refused() > 2);
            assertEquals(List.of(), member.errors);
        }
    }

    /** The way from a cluster without keys to one with them, member by member. */
    @Test
    void anOpenFileLetsInThoseWithoutKeysUntilItIsClosed() throws Exception
    {
        final MemberAddresses members = Sockets.members("127.0.0.1", 2);
        final Path file = Path.of(ofMembers.keys());
        final String closed = Files.readString(file);
        Files.writeString(file, closed + "open\n");
        try (Member keyed = new Member(ofMembers, members, 0))
        {
            try (Member old = new Member(members, 1))
            {
                final Runnable both = () ->
                {
                    keyed.doWork();
                    old.doWork();
                };
                Await.until("sent", both, () -> keyed.send(1, frame(1)) && old.send(0, frame(2)));
                Await.until("received", both, () -> keyed.peersInbox.holds(frame(2)) && old.peersInbox.holds(frame(1)));
            }
            Files.writeString(file, closed);
            Await.until("closed", keyed::doWork, () -> !keyed.driver.keys().isOpen());
            keyed.peersInbox.frames.clear();
            try (Member old = new Member(members, 1))
            {
                runFor(1000, () ->
                {
                    keyed.doWork();
                    old.doWork();
                    assertFalse(old.send(0, frame(3)));
                });
            }
            assertEquals(List.of(), keyed.peersInbox.frames);
        }
    }

    /** What it has sent before may still wait. Without a session it must not count as that of a member. */
    @Test
    void aSenderWhoseSessionWasForgottenMayDoNothing()
    {
        final SealedSockets sockets = new SealedSockets(Keys.create(), new ProbeResponder(), new RouteSockets());
        assertEquals(Set.of(), sockets.owner(StreamIds.REQUESTS_STREAM_ID, 1).party().rights());
    }

    @Test
    void aClientsKeyOpensNoStreamBetweenMembers()
    {
        final MemberAddresses members = Sockets.members("127.0.0.1", 2);
        try (Member member = new Member(ofMembers, members, 0); Member client = new Member(ofClient, members, 1))
        {
            runFor(1000, () ->
            {
                member.doWork();
                client.doWork();
                assertFalse(client.send(0, frame(1)));
                assertFalse(member.send(1, frame(2)));
            });
            assertEquals(0, member.peersInbox.frames.size() + client.peersInbox.frames.size());
        }
    }

    @Test
    void whoeverRecordsChangesAndCutsDatagramsOnTheWayChangesNothing()
    {
        final MemberAddresses members = Sockets.members("127.0.0.1", 3);
        final MemberAddresses byRelay = MemberAddresses.parse(
            members.address(0) + ",1=127.0.0.1:" + members.address(2).port());
        // With longer terms, a slow path makes the sender change streams, and frames may then overtake each other.
        final TransportConfig oneStream = withPeerTermLength(ofMembers, 1 << 20);
        try (Relay relay = new Relay(members.address(2).port(), members.address(1).port());
            Member left = new Member(oneStream, byRelay, 0);
            Member right = new Member(ofMembers, MemberAddresses.parse(
                members.address(0) + "," + members.address(1)), 1))
        {
            final Runnable all = () ->
            {
                left.doWork();
                relay.poll();
                right.doWork();
            };
            final int[] sent = new int[1];
            runFor(SECONDS * 1000L, () ->
            {
                all.run();
                sent[0] += left.send(1, frame(sent[0])) ? 1 : 0;
            });
            Await.until("received", all, () -> right.peersInbox.frames.size() >= sent[0]);
            runFor(100, all);

            assertEquals(IntStream.range(0, sent[0]).mapToObj(i -> "frame " + i).toList(), texts(right.peersInbox));
            assertTrue(sent[0] > 100 && relay.attacks > 100, sent[0] + " sent, " + relay.attacks + " attacks");
            assertTrue(right.driver.sealed.sessions.refused() > relay.attacks / 4);
            assertEquals(List.of(), left.errors);
            assertEquals(List.of(), right.errors);
        }
    }
}
