// SPDX-License-Identifier: Apache-2.0
package io.synod.scripts;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import io.synod.LogOptions;
import io.synod.desk.DeskConfig;
import io.synod.quorum.Membership;
import io.synod.replica.ReplicaConfig;
import io.synod.server.ClientService;
import io.synod.server.Feeds;
import io.synod.server.ReaderLevel;
import io.synod.server.ResponseLinks;
import io.synod.simulator.mutant.TestScript;
import io.synod.spi.PartitionMarks;
import io.synod.spi.ReservedProperties;
import io.synod.testkit.DirectCluster;
import io.synod.transport.client.ReplyOutbox;
import io.synod.transport.client.RequestInbox;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Which logs refuse old readers, and what those readers get. */
public final class OldReadersTest implements ResponseLinks
{
    private final List<String> events = new ArrayList<>();

    public static TestScript.Result run(final long seed) throws Exception
    {
        return TestScript.run(OldReadersTest.class);
    }

    @Test
    void aHigherLevelDisconnectsAnOldReaderAndServesItNothing()
    {
        final DirectCluster cluster = new DirectCluster(List.of(ReplicaConfig.defaults(0, Membership.ofVoters(1))));
        final Feeds feeds = (Feeds)Proxy.newProxyInstance(Feeds.class.getClassLoader(), new Class<?>[]{Feeds.class},
            (proxy, method, arguments) -> events.add(method.getName() + " " + arguments[0]));
        final ClientService service = new ClientService(
            cluster.replica(0), new DeskConfig(1, 10_000_000_000L, 8, 1024, 4), this, feeds, status -> {});

        read(service, 4);
        service.requireReaders(ReaderLevel.DECLARED);
        read(service, 4);
        read(service, 5);

        assertEquals(List.of("subscribe 4", "backUp 4", "close 4", "subscribe 5", "backUp 5"), events);
    }

    /** Connects a client whose connection id is its version. */
    private static void read(final ClientService service, final int version)
    {
        service.onConnect(version, 1, 2, "aeron:udp?endpoint=127.0.0.1:" + version, version);
        service.onSubscribe(version, 1, 1);
        service.onAskBackup(version, 1, 0, RequestInbox.MIN_BACKUP_RATE);
    }

    @Test
    void eachNewFormatRaisesTheLevel()
    {
        final LogOptions plain = LogOptions.defaults().withProperty(ReservedProperties.PARTITIONS, "1");
        final PartitionMarks marks = new PartitionMarks("t/0", plain);
        final Stream<LogOptions> all = Stream.of(plain, marks.withLargeRecords(), marks.withNewFormats(),
            plain.withProperty(ReservedProperties.BATCHES, "true"),
            plain.withProperty(ReservedProperties.KAFKA_ID, "1"), plain.withMachine(ReservedProperties.COMPACTED_KIND));

        assertEquals(List.of(plain), all.filter(each -> !new PartitionMarks("t/0", each).hasNewFormats()).toList());
    }

    @Override
    public ReplyOutbox open(
        final long connectionId, final int repliesStreamId, final int commandsStreamId, final String responseChannel)
    {
        return (ReplyOutbox)Proxy.newProxyInstance(
            ReplyOutbox.class.getClassLoader(), new Class<?>[]{ReplyOutbox.class}, (proxy, method, arguments) -> true);
    }

    @Override
    public boolean isFailed(final long connectionId)
    {
        return false;
    }

    @Override
    public void close(final long connectionId)
    {
        events.add("close " + connectionId);
    }
}
