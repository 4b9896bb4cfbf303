// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.keys;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.aeron.protocol.HeaderFlyweight;
import io.aeron.protocol.RttMeasurementFlyweight;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.synod.protocol.ConfigException;
import io.synod.transport.keys.Party.Right;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Two processes, and a network between them that somebody else writes to as well. */
final class SessionsTest
{
    private static final Party BILLING = Party.client("billing", EnumSet.of(Right.APPEND));
    private static final long MS = 1_000_000;

    @TempDir
    private Path directory;
    private final Keys cluster = Keys.create();
    private final Side member = new Side(1, cluster);
    private final Side other = new Side(2, cluster);
    private final Side client = new Side(3, cluster.forClient(BILLING));
    private long nowNs = 1;

    private static final class Side
    {
        private final InetSocketAddress address;
        private final List<ByteBuffer> sent = new ArrayList<>();
        private final Sessions sessions;

        private Side(final int port, final Keys keys)
        {
            address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
            sessions = new Sessions(keys);
        }

        private ByteBuffer take()
        {
            assertEquals(1, sent.size());
            return sent.remove(0);
        }
    }

    /** Null if it has to greet first. */
    private ByteBuffer seal(final Side from, final Side to, final String text)
    {
        final ByteBuffer sealed = ByteBuffer.allocate(1000);
        return from.sessions.seal(ByteBuffer.wrap(text.getBytes(ISO_8859_1)), to.address,
            (datagram, address) -> from.sent.add(datagram), sealed, nowNs) ? sealed : null;
    }

    private static ByteBuffer reply(final Side from, final Side to, final String text)
    {
        final ByteBuffer sealed = ByteBuffer.allocate(1000);
        assertTrue(from.sessions.sealReply(ByteBuffer.wrap(text.getBytes(US_ASCII)), to.address, sealed));
        return sealed;
    }

    private Session receive(final ByteBuffer datagram, final Side from, final Side to)
    {
        return to.sessions.open(datagram, from.address, (reply, address) -> to.sent.add(reply), plain -> null, nowNs);
    }

    /** Null if it is refused. */
    private String open(final ByteBuffer datagram, final Side from, final Side to)
    {
        final ByteBuffer received = copy(datagram);
        return receive(received, from, to) == null ? null : US_ASCII.decode(received.flip()).toString();
    }

    private static ByteBuffer copy(final ByteBuffer datagram)
    {
        return ByteBuffer.allocate(1000).put(datagram.duplicate());
    }

    private void greet(final Side from, final Side to)
    {
        assertNull(seal(from, to, "first"));
        final ByteBuffer greeting = from.take();
        assertNull(open(greeting, from, to));
        final ByteBuffer reply = to.take();
        assertTrue(reply.remaining() <= greeting.remaining(), "a member must not make more of a datagram");
        assertNull(open(reply, to, from));
        assertEquals("first", open(from.take(), from, to), "what had to wait follows at once");
    }

    @Test
    void aGreetingIsEnoughForBothDirections()
    {
        greet(member, other);

        assertEquals("accept", open(seal(member, other, "accept"), member, other));
        assertEquals("accepted", open(reply(other, member, "accepted"), other, member));
        assertTrue(receive(copy(seal(member, other, "accept")), member, other).party().isMember());
    }

    @Test
    void eachDatagramOfABurstIsOpenedSeparately()
    {
        greet(member, other);
        final ByteBuffer term = ByteBuffer.allocateDirect(100).put("..onetwosix..".getBytes(US_ASCII)).flip();
        final ByteBuffer burst = ByteBuffer.allocateDirect(1000);
        final Session session = receive(copy(reply(other, member, "accepted")), other, member);
        for (int offset = 2; offset < 11; offset += 3)
        {
            final ByteBuffer sealed = ByteBuffer.allocateDirect(100);
            member.sessions.seal(session, term.limit(offset + 3).position(offset), sealed);
            burst.put(sealed);
        }
        final int length = 3 + Session.OVERHEAD;
        assertEquals(3 * length, burst.position());
        assertEquals(3, term.remaining());
        burst.put(2 * length - 1, (byte)~burst.get(2 * length - 1));

        assertEquals("six", openPart(burst, 2 * length, length, other));
        assertNull(openPart(burst, length, length, other), "its tag was changed");
        assertEquals("one", openPart(burst, 0, length, other));
        assertNull(openPart(burst, 0, length, other), "a replay");
        assertEquals(3 * length, burst.position());
    }

    @Test
    void anUnencryptedPartOfABurstIsPassedOnOnlyByAnOpenCluster()
    {
        final Side open = new Side(4, new Keys(Party.MEMBER, cluster.secrets, Map.of(), true));
        final ByteBuffer burst = ByteBuffer.wrap("SYNKplain".getBytes(US_ASCII));

        assertEquals("plain", openPart(burst, 4, 5, open));
        assertNull(openPart(burst, 0, 9, open), "it claims to be encrypted");
        assertEquals("SYN", openPart(burst, 0, 3, open));
        assertNull(openPart(burst, 4, 5, other));
    }

    private String openPart(final ByteBuffer burst, final int offset, final int length, final Side to)
    {
        final ByteBuffer opened = ByteBuffer.allocateDirect(100).position(7);
        return to.sessions.open(burst, offset, length, opened, member.address, null, null, nowNs) == null ? null :
            US_ASCII.decode(opened.flip()).toString();
    }

    /** Released programs derive these bytes, so they must not change. */
    @Test
    void datagramsHaveTheReleasedFormat()
    {
        final Session session = new Session(0, Party.MEMBER, new byte[Keys.LENGTH], true, 1, 0x8899AABBCCDDEEFFL, 0);
        final byte[] plain = "append".getBytes(US_ASCII);
        final byte[] sealed = new byte[plain.length + Session.OVERHEAD];

        session.seal(plain, plain.length, sealed);
        assertEquals("53594e4b020000008899aabbccddeeff0000000000000001b985bdc4d8631ccb8a060014f8aacc9cb7599ecb8641",
            HexFormat.of().formatHex(sealed));
        session.startAt(0x0102030405060707L);
        session.seal(plain, plain.length, sealed);
        assertEquals("53594e4b020000008899aabbccddeeff0102030405060708a9ff04eb693da55b8b86e2c15f69d90abc93b1c4bfe1",
            HexFormat.of().formatHex(sealed));
    }

    @Test
    void theMemberKnowsWhoAClientIs()
    {
        greet(client, member);

        assertEquals(BILLING, receive(copy(seal(client, member, "append")), client, member).party());
        assertEquals("appended", open(reply(member, client, "appended"), member, client));
    }

    @Test
    void nothingOfAStrangerIsAnswered()
    {
        final Side stranger = new Side(4, Keys.create());
        assertNull(seal(stranger, member, "hello"));
        assertNull(open(stranger.take(), stranger, member));
        assertNull(open(ByteBuffer.wrap(new byte[40]), stranger, member));
        assertNull(open(ByteBuffer.allocate(0), stranger, member));

        assertEquals(0, member.sent.size());
        assertEquals(3, member.sessions.refused());
    }

    @Test
    void aPeerThatStillUsesItsSessionAfterARestartIsNoSuspect()
    {
        assertNull(seal(other, member, "first"));
        assertNull(open(other.take(), other, member));
        assertNull(open(member.take(), member, other));
        final Side restarted = new Side(1, cluster);

        assertNull(open(seal(other, member, "old session"), other, restarted));

        assertEquals(1, restarted.sessions.refused());
        assertNull(restarted.sessions.takeFailures());
        assertNull(open(ByteBuffer.wrap(new byte[40]), client, restarted));
        assertEquals(new FailedAuthentications(1, client.address), restarted.sessions.takeFailures());
        assertNull(open(seal(other, member, "old session"), other, restarted));
        assertNull(restarted.sessions.takeFailures(), "an earlier failure does not make it one");
    }

    /** The start of an Aeron frame. */
    private static String frame(final int type, final int flags)
    {
        return "0000" + (char)0 + (char)flags + (char)type + (char)0;
    }

    private void sendMoreThanAWindow(final String text)
    {
        for (int i = 0; i <= ReplayWindow.LENGTH; i++)
        {
            assertNotNull(open(seal(client, member, text), client, member));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {HeaderFlyweight.HDR_TYPE_SM, HeaderFlyweight.HDR_TYPE_NAK, HeaderFlyweight.HDR_TYPE_RTTM})
    void theBacklogOfOneSocketIsAcceptedAfterTheOtherSocketWasRead(final int feedbackType)
    {
        greet(client, member);
        final String data = frame(HeaderFlyweight.HDR_TYPE_DATA, 0);
        final String feedback = frame(feedbackType, 0);
        final ByteBuffer request = seal(client, member, data);
        final ByteBuffer probe =
            seal(client, member, frame(HeaderFlyweight.HDR_TYPE_RTTM, RttMeasurementFlyweight.REPLY_FLAG));
        sendMoreThanAWindow(feedback);
        assertEquals(data, open(request, client, member));
        assertNotNull(open(probe, client, member));

        final ByteBuffer status = seal(client, member, feedback);
        sendMoreThanAWindow(data);
        assertEquals(feedback, open(status, client, member));
        assertEquals(0, member.sessions.refused() + member.sessions.late());

        assertNull(open(status, client, member), "a replay within its window");
        assertEquals(1, member.sessions.refused());
        assertNull(open(request, client, member), "a replay before its window");
        assertEquals(1, member.sessions.late());
        assertNull(member.sessions.takeFailures(), "both are authentic");
    }

    @Test
    void aMemberThatIsQuietOnACongestedPathIsNotGreetedAgain()
    {
        greet(client, member);
        final Sessions.Socket socket = (datagram, address) -> client.sent.add(datagram);
        final ByteBuffer sealed = ByteBuffer.allocate(1000);

        client.sessions.seal(ByteBuffer.allocate(1), member.address, socket, sealed, 2000 * MS, nowNs + 4000 * MS);
        assertEquals(0, client.sent.size());
        client.sessions.seal(ByteBuffer.allocate(1), member.address, socket, sealed, 2000 * MS, nowNs + 5000 * MS);
        assertEquals(1, client.sent.size());
    }

    @Test
    void aClientCannotTakeAnothersName()
    {
        final Side liar = new Side(4, new Keys(Party.MEMBER, cluster.forClient(BILLING).secrets));
        assertNull(seal(liar, member, "hello"));
        assertNull(open(liar.take(), liar, member));

        assertEquals(0, member.sent.size());
    }

    @Test
    void whatComesTwiceOrChangedIsRefused()
    {
        greet(client, member);
        final ByteBuffer sealed = seal(client, member, "append");
        for (int i = 0; i < sealed.remaining(); i++)
        {
            final ByteBuffer changed = copy(sealed).flip();
            changed.put(i, (byte)(changed.get(i) ^ 1));
            assertNull(open(changed, client, member), "byte " + i);
        }
        assertNull(open(sealed.duplicate().limit(sealed.limit() - 1), client, member));

        assertEquals("append", open(sealed, client, member));
        assertNull(open(sealed, client, member));
        assertNull(open(sealed, client, client), "its own datagram");
    }

    @Test
    void whatWasRecordedMeansNothingToAMemberThatWasStartedAgain()
    {
        assertNull(seal(client, member, "first"));
        final ByteBuffer greeting = client.take();
        open(greeting, client, member);
        open(member.take(), member, client);
        final ByteBuffer recorded = client.take();
        assertEquals("first", open(recorded, client, member));

        final Side again = new Side(1, cluster);
        assertNull(open(recorded, client, again));
        assertNull(open(greeting, client, again));
        again.take();
        assertNull(open(recorded, client, again), "the greeting was a copy too");
    }

    @Test
    void aSilentAddressIsGreetedAgain()
    {
        greet(client, member);
        final Side again = new Side(1, cluster);
        nowNs += 401 * MS;

        assertNull(open(seal(client, again, "lost"), client, again));
        open(client.take(), client, again);
        open(again.take(), again, client);
        assertEquals("heard", open(seal(client, again, "heard"), client, again));
    }

    @Test
    void aClientForgetsSessionsThatOthersHaveReplaced()
    {
        greet(client, member);
        final Session first = receive(copy(reply(member, client, "reply")), member, client);
        for (final boolean isLongAgo : new boolean[]{false, true})
        {
            nowNs += isLongAgo ? 60_000 * MS : 401 * MS;
            seal(client, member, "again");
            open(client.take(), client, member);
            open(member.take(), member, client);
            assertEquals(isLongAgo, client.sessions.isOver(first));
        }
    }

    /** Each has the same file, address and time, and says the same. One other side even hears the same greeting. */
    @Test
    void copiesOfAMachineAndClocksThatWereSetBackNeverSealAlike()
    {
        final Set<String> sealed = new HashSet<>();
        final Side recorded = new Side(3, cluster.forClient(BILLING));
        seal(recorded, member, "first");
        final ByteBuffer greeting = recorded.take();
        final Set<ByteBuffer> replies = new HashSet<>();
        for (int copy = 0; copy < 50; copy++)
        {
            nowNs = 1;
            final Side from = new Side(3, cluster.forClient(BILLING));
            final Side to = new Side(1, cluster);
            greet(from, to);
            for (int i = 0; i < 3; i++)
            {
                // Equal keys and nonces would give equal bytes between head and tag.
                sealed.add(body(seal(from, to, "sixteen letters.")));
                sealed.add(body(reply(to, from, "sixteen letters.")));
            }
            open(greeting, recorded, to);
            replies.add(SealedDatagram.open(cluster, to.take()).content());
        }
        assertEquals(50 * 6, sealed.size());
        assertEquals(50, replies.size());
    }

    private static String body(final ByteBuffer sealed)
    {
        final byte[] body = new byte[sealed.limit() - Session.OVERHEAD];
        sealed.get(Session.HEAD_LENGTH, body);
        return HexFormat.of().formatHex(body);
    }

    @Test
    void keysThatAllowMoreThanANameMayDoNoLongerCount() throws Exception
    {
        final Path file = directory.resolve("cluster.keys");
        KeyFile.write(file, cluster);
        final Party wide = Party.client("billing", EnumSet.of(Right.APPEND, Right.ADMINISTER));
        final Side old = new Side(4, cluster.forClient(wide));
        greet(old, member);
        greet(client, member);

        member.sessions.replace(KeyFile.restrict(file, BILLING));
        assertNull(open(seal(old, member, "gone"), old, member));
        assertEquals("still", open(seal(client, member, "still"), client, member));
        assertThrows(ConfigException.class, () -> KeyFile.read(file).forClient(wide));

        KeyFile.withdraw(file, "billing");
        member.sessions.replace(KeyFile.restrict(file, wide));
        assertNull(open(seal(client, member, "gone"), client, member), "withdrawn for good");
    }

    @Test
    void whatAMemberSaidItselfIsRefused()
    {
        assertNull(seal(member, other, "first"));
        final ByteBuffer greeting = member.take();
        assertNull(open(greeting, other, member));

        assertEquals(0, member.sent.size(), "no session with itself");
        assertEquals(1, member.sessions.refused());
    }

    @Test
    void whileSecretsAreChangedBothCount() throws Exception
    {
        final Path file = directory.resolve("cluster.keys");
        KeyFile.write(file, cluster);
        greet(client, member);
        final Side renewed = new Side(2, KeyFile.renew(file));

        // The first greeting has the new secret, which the member does not know yet.
        assertNull(seal(renewed, member, "accept"));
        assertNull(open(renewed.take(), renewed, member));
        assertEquals(0, member.sent.size());
        nowNs += 101 * MS;
        assertNull(seal(renewed, member, "accept"));
        open(renewed.take(), renewed, member);
        open(member.take(), member, renewed);
        assertEquals("accept", open(renewed.take(), renewed, member));

        member.sessions.replace(KeyFile.read(file));
        assertEquals("still", open(seal(client, member, "still"), client, member));
        member.sessions.replace(KeyFile.retire(file));
        assertNull(open(seal(client, member, "gone"), client, member), "its key came from the old secret");
        greet(new Side(6, KeyFile.read(file).forClient(BILLING)), member);
    }

    /** What a member says in a session that a client has begun. */
    private String answer(final Session session)
    {
        final ByteBuffer sealed = ByteBuffer.allocate(1000);
        member.sessions.seal(session, ByteBuffer.wrap("answer".getBytes(US_ASCII)), sealed);
        return open(sealed, member, client);
    }

    @Test
    void aNewSecretIsUsedAtOnceAndNothingIsLost() throws Exception
    {
        final Path file = directory.resolve("cluster.keys");
        KeyFile.write(file, cluster);
        greet(client, member);
        final Session session = receive(copy(seal(client, member, "before")), client, member);
        final Keys both = KeyFile.renew(file);
        member.sessions.replace(both);
        client.sessions.replace(both.forClient(BILLING));

        final ByteBuffer during = seal(client, member, "during");
        open(client.take(), client, member);
        open(member.take(), member, client);
        assertEquals("new", open(seal(client, member, "new"), client, member));
        assertEquals("during", open(during, client, member), "it was on its way");
        assertEquals(0, client.sent.size(), "greeted once");

        member.sessions.replace(KeyFile.retire(file));
        assertEquals("still", open(seal(client, member, "still"), client, member));
        assertEquals("answer", answer(session));
        assertEquals("reply", open(reply(member, client, "reply"), member, client));
        assertEquals(0, member.sessions.refused() + client.sessions.refused());
    }

    @Test
    void aClientThatHasLostItsOldKeyIsAnsweredInTheNextSession() throws Exception
    {
        final Path file = directory.resolve("cluster.keys");
        KeyFile.write(file, cluster);
        greet(client, member);
        final Session session = receive(copy(seal(client, member, "before")), client, member);
        member.sessions.replace(KeyFile.renew(file));
        client.sessions.replace(KeyFile.retire(file).forClient(BILLING));

        assertNull(answer(session));
        greet(client, member);
        assertEquals("answer", answer(session));
    }

    @Test
    void whileAMemberHasNoNewSecretTheSessionGoesOn() throws Exception
    {
        final Path file = directory.resolve("cluster.keys");
        KeyFile.write(file, cluster);
        greet(client, member);
        client.sessions.replace(KeyFile.renew(file).forClient(BILLING));

        assertEquals("still", open(seal(client, member, "still"), client, member));
        assertNull(open(client.take(), client, member));
        assertEquals(0, member.sent.size());
        nowNs += 300 * MS;
        assertEquals("still", open(seal(client, member, "still"), client, member));
        assertEquals(0, client.sent.size(), "not greeted again so soon");
    }

    @Test
    void lettersThatAreTooShortAreRefused()
    {
        final Keys keys = cluster.forClient(BILLING);
        assertNull(seal(client, member, "first"));
        for (final byte[] content : new byte[][]{{}, {1}, {2}, {2, 0, 0}, {9}})
        {
            final ByteBuffer letter =
                SealedDatagram.seal(keys, keys.secretId(0), BILLING, new SecureRandom(), ByteBuffer.wrap(content));
            assertNull(open(letter, client, member));
            assertNull(open(letter, member, client));
        }
        assertEquals(5, member.sessions.refused());
        assertEquals(5, client.sessions.refused());
    }

    @Test
    void aWithdrawnClientIsNotServedAnyMore() throws Exception
    {
        final Path file = directory.resolve("cluster.keys");
        KeyFile.write(file, cluster);
        greet(client, member);
        member.sessions.replace(KeyFile.withdraw(file, "billing"));

        assertNull(open(seal(client, member, "gone"), client, member));
        nowNs += 401 * MS;
        seal(client, member, "gone");
        assertNull(open(client.take(), client, member));
        assertEquals(0, member.sent.size());
        assertThrows(ConfigException.class, () -> KeyFile.read(file).forClient(BILLING));
    }

    @Test
    void aLostGreetingIsRepeatedAfterAWhile()
    {
        assertNull(seal(client, member, "append"));
        client.take();
        nowNs += 50 * MS;
        assertNull(seal(client, member, "append"));
        assertEquals(0, client.sent.size());
        nowNs += 51 * MS;
        greet(client, member);
    }

    @Test
    void replyThatTakesLongerThanTheNextGreetingCounts()
    {
        assertNull(seal(client, member, "far"));
        final ByteBuffer greeting = client.take();
        nowNs += 101 * MS;
        assertNull(seal(client, member, "far"));
        client.take();

        open(greeting, client, member);
        open(member.take(), member, client);
        assertEquals("far", open(client.take(), client, member));
    }

    @Test
    void recordedGreetingsTakeBoundedMemoryAndDisturbNobody()
    {
        greet(client, member);
        for (int i = 0; i < 3000; i++)
        {
            nowNs += MS;
            final Side old = new Side(5, cluster.forClient(BILLING));
            seal(old, member, "x");
            open(old.take(), old, member);
            member.take();
        }
        assertEquals("still", open(seal(client, member, "still"), client, member));
    }

    @Test
    void longSessionsGoThroughManyKeys()
    {
        final byte[] secret = new byte[32];
        final Session left = new Session(0, BILLING, secret, true, 1, 2, 0);
        final Session right = new Session(0, BILLING, secret, false, 2, 1, 0);
        final byte[] plain = "append".getBytes(US_ASCII);
        for (final long start : new long[]{(1L << 24) - 3, (1L << 32) - 3, (1L << 62) - 3})
        {
            left.startAt(start);
            final List<byte[]> sealed = new ArrayList<>();
            for (int i = 0; i < 6; i++)
            {
                sealed.add(new byte[plain.length + Session.OVERHEAD]);
                assertEquals(sealed.get(i).length, left.seal(plain, plain.length, sealed.get(i)));
            }
            for (final int i : new int[]{3, 0, 5, 1, 4, 2})
            {
                final byte[] opened = new byte[plain.length];
                assertEquals(plain.length, right.open(sealed.get(i), sealed.get(i).length, opened, 0));
                assertEquals("append", new String(opened, US_ASCII));
                assertEquals(Session.DUPLICATE, right.open(sealed.get(i), sealed.get(i).length, opened, 0));
            }
        }
        final Set<String> bodies = new HashSet<>();
        for (final long number : new long[]{0, 1L << 24, 1L << 32, 1L << 62})
        {
            final byte[] sealed = new byte[plain.length + Session.OVERHEAD];
            left.startAt(number);
            left.seal(plain, plain.length, sealed);
            assertTrue(bodies.add(body(ByteBuffer.wrap(sealed))), "numbers that end alike are sealed alike");
        }
    }
}
