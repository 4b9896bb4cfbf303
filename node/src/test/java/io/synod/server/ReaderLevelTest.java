// SPDX-License-Identifier: Apache-2.0
package io.synod.server;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import io.synod.desk.DeskConfig;
import io.synod.feed.Selection;
import io.synod.feed.TimeSearch;
import io.synod.protocol.ConfigException;
import io.synod.quorum.Membership;
import io.synod.replica.ReplicaConfig;
import io.synod.testkit.DirectCluster;
import io.synod.transport.client.MemberStatus;
import io.synod.transport.client.RequestInbox;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

/** Which clients a named log serves, by the version of their schema. */
final class ReaderLevelTest implements MemberServices, Feeds
{
    private static final long SECOND_NS = 1_000_000_000L;

    private final DirectCluster cluster = new DirectCluster(List.of(ReplicaConfig.defaults(0, Membership.ofVoters(1))));
    private final Wires wires = new Wires(client -> new Told());
    private final List<String> served = new ArrayList<>();
    private final List<String> logged = new ArrayList<>();
    private final ClientService service;

    ReaderLevelTest()
    {
        wires.isNamedLog = true;
        service =
            new ClientService(cluster.replica(0), new DeskConfig(1, 10 * SECOND_NS, 8, 1024, 4), wires, this, this);
    }

    /** Connects a client whose connection id is its version. */
    private void read(final int version)
    {
        service.onConnect(version, 1, 2, "aeron:udp?endpoint=10.0.0." + version + ":9", version);
        service.onSubscribe(version, 1, 1);
        service.onAskBackup(version, 1, 0, RequestInbox.MIN_BACKUP_RATE);
    }

    @Test
    void aReaderBelowTheLevelGetsNeitherCommandsNorBackupsAndIsNamed()
    {
        service.requireReaders(ReaderLevel.UNDECLARED);
        IntStream.of(3, 4, 5).forEach(this::read);

        assertEquals(List.of("subscribe 4", "back up 4", "subscribe 5", "back up 5"), served);
        assertEquals("the client at 10.0.0.3:9 is not known to run release 0.2.0 or later",
            wires.nodeClients.oldReaders.recentRefusal(0));
        assertNull(wires.nodeClients.oldReaders.recentRefusal(61 * SECOND_NS));
    }

    @Test
    void anUndeclaredReaderIsShownUntilAHigherLevelDisconnectsIt()
    {
        IntStream.of(4, 5).forEach(this::read);
        assertEquals(List.of("the client at 10.0.0.4:9 reads the log with release 0.3.0 or older"), logged);
        assertEquals(1, wires.nodeClients.oldReaders.undeclared());

        service.requireReaders(ReaderLevel.parse("option", "1.0.0"));
        served.clear();
        read(4);

        assertEquals(List.of(4L), wires.closed);
        assertEquals(List.of(), served);
        assertEquals(0, wires.nodeClients.oldReaders.undeclared());
    }

    @Test
    void aReleaseThatCannotBeRecognizedIsNoLevel()
    {
        assertThrows(ConfigException.class, () -> ReaderLevel.parse("option", "0.3.0"));
    }

    @Override
    public void fill(final MemberStatus status)
    {
        status.sessions = 0;
    }

    @Override
    public void onOldReader(final String line)
    {
        logged.add(line);
    }

    @Override
    public void subscribe(
        final long connectionId, final long subscriptionId, final long fromSequence, final Selection selection)
    {
        served.add("subscribe " + connectionId);
    }

    @Override
    public void backUp(final long connectionId, final long backupId, final long leastSlot, final long bytesPerSecond)
    {
        served.add("back up " + connectionId);
    }

    @Override
    public void search(final TimeSearch search)
    {
        throw new AssertionError("nobody searches");
    }

    @Override
    public void unsubscribe(final long connectionId, final long subscriptionId)
    {
        throw new AssertionError("nobody unsubscribes");
    }
}
