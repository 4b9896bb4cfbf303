// SPDX-License-Identifier: Apache-2.0
package io.synod.transport;

import java.io.IOException;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.synod.port.Inbox;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * Frames of earlier versions of the schema, as the released commits {@code 2ee688a} (0) and {@code 5d31bcc3} (1) sent
 * them: they are still understood.
 */
class FirstVersionTest
{
    private static final String FOLDER = "version0";

    private final CallLog<Inbox> arrived = new CallLog<>(Inbox.class);
    private final PeerAdapter adapter = Frames.firstReceiver(arrived.inbox());
    private final NodeInbox node = new NodeInbox();

    @ParameterizedTest
    @EnumSource
    void messageForTheCoreIsReadAsToday(final Message message) throws IOException
    {
        isReadAsToday(message, FOLDER);
    }

    @ParameterizedTest
    @EnumSource
    void messageOfVersion1IsReadAsToday(final Message message) throws IOException
    {
        isReadAsToday(message, "version1");
    }

    @ParameterizedTest
    @EnumSource
    void messageOfVersion2IsReadAsToday(final Message message) throws IOException
    {
        isReadAsToday(message, "version2");
    }

    @ParameterizedTest
    @EnumSource
    void messageOfVersion3IsReadAsToday(final Message message) throws IOException
    {
        isReadAsToday(message, "version3");
    }

    @ParameterizedTest
    @EnumSource
    void messageOfVersion4IsReadAsToday(final Message message) throws IOException
    {
        isReadAsToday(message, "version4");
    }

    @ParameterizedTest
    @EnumSource
    void messageOfVersion5IsReadAsToday(final Message message) throws IOException
    {
        isReadAsToday(message, "version5");
    }

    @ParameterizedTest
    @EnumSource
    void messageOfVersion6IsReadAsToday(final Message message) throws IOException
    {
        isReadAsToday(message, "version6");
    }

    @ParameterizedTest
    @EnumSource
    void messageOfVersion7IsReadAsToday(final Message message) throws IOException
    {
        isReadAsToday(message, "version7");
    }

    @Test
    void theLowestVersionIsZeroUntilEveryPeerWasHeard() throws IOException
    {
        final long both = 1L << Frames.SENDER | 1L << Frames.RECEIVER;
        assertEquals(8, adapter.lowestVersion(1L << Frames.RECEIVER), "a single member");
        assertEquals(0, adapter.lowestVersion(both));
        Frames.deliver(adapter, Message.HEARTBEAT.frame());
        assertEquals(8, adapter.lowestVersion(both));
        assertEquals(0, adapter.lowestVersion(both | 1L << 63));
        Frames.deliver(adapter, GoldenFile.read(Message.HEARTBEAT, "version2"));
        assertEquals(2, adapter.lowestVersion(both));
    }

    private void isReadAsToday(final Message message, final String folder) throws IOException
    {
        final byte[] frame = GoldenFile.read(message, folder);
        assumeTrue(frame != null, folder + " had no such message");
        final CallLog<Inbox> today = new CallLog<>(Inbox.class);
        message.send(Loopback.to(today.inbox()));

        assertTrue(Frames.deliver(adapter, frame));

        assertEquals(today.calls(), arrived.calls());
    }

    @Test
    void whoeverSpeaksItIsRefusedOnceTheMembersHaveChanged() throws IOException
    {
        final PeerAdapter later = Frames.receiver(arrived.inbox());

        assertFalse(Frames.deliver(later, GoldenFile.read(Message.ACCEPTED, FOLDER)));

        assertEquals(1, later.count(FrameError.EPOCH));
        assertEquals(List.of(), arrived.calls());
    }

    @Test
    void aPeersVersionIsUnknownUntilItsFirstFrame() throws IOException
    {
        assertEquals(-1, adapter.versionOf(Frames.SENDER));
        Frames.deliver(adapter, GoldenFile.read(Message.HEARTBEAT, FOLDER));
        assertEquals(0, adapter.versionOf(Frames.SENDER));
        Frames.deliver(adapter, GoldenFile.read(Message.HEARTBEAT, "version4"));
        assertEquals(4, adapter.versionOf(Frames.SENDER));
    }

    @Test
    void helloHasNoOrigin() throws IOException
    {
        assertTrue(node.deliver(GoldenFile.read(NodeMessage.HELLO, FOLDER)));

        assertEquals(List.of("hello 1 4097 true 0 0=4096 1=4097 63=4159"), node.calls());
    }

    @Test
    void digestsAreReadAsToday() throws IOException
    {
        assertTrue(node.deliver(GoldenFile.read(NodeMessage.STATE_DIGEST, FOLDER)));
        assertTrue(node.deliver(NodeMessage.STATE_DIGEST.frame()));
        assertTrue(node.deliver(GoldenFile.read(NodeMessage.STATE_DIGEST, "version4")));

        assertEquals(node.calls().get(0), node.calls().get(1));
        assertEquals(node.calls().get(0), node.calls().get(2));
    }

    @Test
    void aBlockIsAsLongAsItWasThen() throws IOException
    {
        final byte[] hello = GoldenFile.read(NodeMessage.HELLO, FOLDER);

        assertFalse(node.deliver(Frames.seal(Frames.withShort(hello, Frames.BLOCK_LENGTH_OFFSET, 12))));

        assertEquals(1, node.count(FrameError.BLOCK_LENGTH));
    }

    @Test
    void theAdapterKnowsWhoSpeaksIt() throws IOException
    {
        assertEquals(0, adapter.versionZeroMembers());
        Frames.deliver(adapter, GoldenFile.read(Message.HEARTBEAT, FOLDER));
        assertEquals(1L << Frames.SENDER, adapter.versionZeroMembers());
        Frames.deliver(adapter, Message.HEARTBEAT.frame());
        assertEquals(0, adapter.versionZeroMembers());
    }
}
