// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

import io.synod.Appender;
import io.synod.CommandHandler;
import io.synod.Listener;
import io.synod.LogOptions;
import io.synod.OrderedLog;
import io.synod.Start;
import io.synod.Subscription;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.support.Causes;
import io.synod.transport.aeron.MemberAddresses;
import io.synod.transport.driver.EndpointSuppliers;
import io.synod.transport.driver.LossyEndpoints;
import io.synod.transport.keys.KeyFile;
import io.synod.transport.keys.Party;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeout;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Subscriptions of clients with different credentials, on three members. */
@Tag("slow")
@Tag("once")
final class ManySubscriptionsTest
{
    private static final String LOG = "billing/eu";
    private static final int MEMBERS = 3;
    /** The commands after the third of each log have this length. */
    private static final int LONG = 60_000;
    private static final int LISTENERS = 10;
    private static final int COMMANDS_PER_ROUND = 50;

    @TempDir
    private Path directory;
    private final List<SynodClient> clients = new ArrayList<>();
    private final Map<String, Long> payloads = new ConcurrentHashMap<>();
    private Credentials credentials;
    private TestCluster cluster;
    private volatile boolean isLossy;
    /** Nothing reaches the member at this port. */
    private volatile int cutPort;

    @BeforeEach
    void start() throws Exception
    {
        final AtomicLong datagrams = new AtomicLong();
        LossyEndpoints.install(
            port -> () -> port == cutPort || (isLossy && datagrams.incrementAndGet() % 101 == 0), () -> false);
        credentials = new Credentials(directory);
        cluster = new TestCluster(directory, MEMBERS, null, config ->
            credentials.setup(config.with(NodeOptions.DRIVER_DIRECTORY, driverOf(config.memberId()).toString()))
            .with(NodeOptions.NAMED_LOGS, true));
        Bus.get(cluster.node(0).logs().create(LOG, LogOptions.defaults()));
    }

    @AfterEach
    void stop()
    {
        EndpointSuppliers.DEFAULT.install();
        CloseHelper.closeAll(clients);
        CloseHelper.close(cluster);
    }

    private Path driverOf(final int memberId)
    {
        return directory.resolve("driver" + memberId);
    }

    private SynodClient connect(final String name, final String rights, final String logs)
    {
        final SynodClient client =
            credentials.config(cluster, Credentials.party(name, rights, "").withLogs(logs)).connect();
        clients.add(client);

        return client;
    }

    /** Appends commands that end with the numbers from {@code first} to {@code last}. */
    private CompletableFuture<Void> append(final OrderedLog log, final long first, final long last)
        throws InterruptedException
    {
        final List<CompletableFuture<Void>> all = new ArrayList<>();
        for (long number = first; number <= last; number++)
        {
            final long payload = number;
            final int length = number > 3 ? LONG : 100;
            all.add(log.append(ByteBuffer.allocate(length).putLong(length - 8, payload).array())
                .thenAccept(sequence -> agree(log, sequence, payload)));
        }
        return CompletableFuture.allOf(all.toArray(CompletableFuture<?>[]::new));
    }

    /** The append that has returned a sequence and all readers of it must see one payload, whoever is first. */
    private void agree(final OrderedLog log, final long sequence, final long payload)
    {
        final String command = "command " + sequence + " of " + log.logName();
        assertEquals(payloads.computeIfAbsent(command, key -> payload), payload, command);
    }

    private CommandHandler checked(final OrderedLog log)
    {
        final AtomicLong last = new AtomicLong();
        return (sequence, timeNs, sessionId, buffer, offset, length) ->
        {
            assertEquals(last.incrementAndGet(), sequence);
            agree(log, sequence, buffer.getLong(offset + length - 8, ByteOrder.BIG_ENDIAN));
        };
    }

    private List<Listener> listen(final OrderedLog... logs)
    {
        return Stream.of(logs).flatMap(log ->
            Stream.generate(() -> log.listen(Start.sequence(1), checked(log))).limit(LISTENERS)).toList();
    }

    private static void awaitHandled(final List<Listener> listeners, final long sequence) throws InterruptedException
    {
        for (final Listener listener : listeners)
        {
            assertTrue(listener.awaitHandled(sequence, Bus.LONG));
        }
    }

    private static void read(final Subscription subscription, final long through) throws InterruptedException
    {
        while (subscription.nextSequence() <= through)
        {
            assertEquals(1, subscription.poll(1, Bus.LONG));
        }
    }

    private static void assertNotPermitted(final Executable use)
    {
        assertEquals(Reason.NOT_PERMITTED, Causes.reasonOf(assertThrows(RuntimeException.class, use)));
    }

    @Test
    @Tag("release")
    void eachClientGetsWhatItMayReadWhileMembersFail() throws Exception
    {
        final SynodClient writer = connect("writer", "append", Party.ALL_LOGS);
        final SynodClient auditor = connect("auditor", "read", Party.ALL_LOGS);
        final SynodClient billing = connect("billing", "read", "billing/");
        final SynodClient former = connect("former", "read", Party.ALL_LOGS);
        final List<Listener> listeners = listen(auditor, auditor.log(LOG), billing.log(LOG));
        final List<Listener> revoked = listen(former, former.log(LOG));
        final List<Subscription> stalled =
            List.of(auditor.subscribe(Start.beginning(), checked(auditor)),
                billing.log(LOG).subscribe(Start.beginning(), checked(billing.log(LOG))));
        Bus.get(CompletableFuture.allOf(append(writer, 1, 1), append(writer.log(LOG), 1, 1)));
        awaitHandled(revoked, 1);

        assertNotPermitted(() -> writer.subscribe(Start.sequence(2), Bus.IGNORE));
        assertNotPermitted(() -> writer.log(LOG).subscribe(Start.sequence(2), Bus.IGNORE));
        assertNotPermitted(() -> billing.subscribe(Start.sequence(2), Bus.IGNORE));
        KeyFile.withdraw(credentials.clusterFile, "former");
        TestCluster.await("no member serves it", () -> revoked.stream().noneMatch(Listener::isServed));

        // The commands exceed the rings, so the stalled subscriptions fall out.
        long last = 1;
        isLossy = true;
        for (int member = 0; member < MEMBERS; member++)
        {
            final CompletableFuture<Void> appended = CompletableFuture.allOf(
                append(writer, last + 1, last + COMMANDS_PER_ROUND),
                append(writer.log(LOG), last + 1, last + COMMANDS_PER_ROUND));
            last += COMMANDS_PER_ROUND;
            cluster.stop(member);
            Bus.get(appended);
            awaitHandled(listeners, last);
            cluster.start(member);
        }
        // Every subscription has left the last member, and reads from one of the others.
        cutPort = MemberAddresses.parse(cluster.members()).address(0).port();
        last++;
        Bus.get(CompletableFuture.allOf(append(writer, last, last), append(writer.log(LOG), last, last)));
        awaitHandled(listeners, last);
        for (final Subscription subscription : stalled)
        {
            read(subscription, last);
        }
        revoked.forEach(listener -> assertEquals(2, listener.nextSequence()));
    }

    /** Each stream has a file with a new name, which takes shared memory for seconds after the stream has closed. */
    private List<Path> streamFiles() throws IOException
    {
        final List<Path> all = new ArrayList<>();
        for (int member = 0; member < MEMBERS; member++)
        {
            try (Stream<Path> files = Files.list(driverOf(member).resolve("publications")))
            {
                files.forEach(all::add);
            }
        }

        return all;
    }

    @Test
    void subscriptionsThatComeAndGoReuseTheirStreams() throws Exception
    {
        final int rounds = 60;
        Bus.get(CompletableFuture.allOf(append(cluster.node(0), 1, 3), append(cluster.node(0).log(LOG), 1, 3)));
        final List<Path> before = streamFiles();
        // The first client has no other connection that would keep its channels open.
        final List<OrderedLog> logs =
            List.of(connect("main", "read", Party.ALL_LOGS), connect("named", "read", "billing/").log(LOG));
        final Set<Path> opened = new HashSet<>();
        for (int round = 0; round < rounds; round++)
        {
            for (final OrderedLog log : logs)
            {
                try (Subscription subscription = log.subscribe(Start.beginning(), checked(log)))
                {
                    read(subscription, 1 + round % 3);
                    opened.addAll(streamFiles());
                }
            }
        }
        before.forEach(opened::remove);
        assertTrue(opened.size() < rounds, opened.size() + " streams for " + 2 * rounds + " subscriptions");

        clients.get(1).close();
        TestCluster.await("the unused streams are freed", () -> opened.stream().noneMatch(Files::exists));
    }

    @Test
    void closingWithoutALeaderTakesNoTimeForEachHandle() throws Exception
    {
        final int count = 15;
        final SynodClient client = connect("app", "append,read", Party.ALL_LOGS);
        final List<Subscription> named = new ArrayList<>();
        for (final OrderedLog log : List.of(client, client.log(LOG)))
        {
            Bus.get(append(log, 1, 2));
            final List<Appender> appenders = Stream.generate(log::newAppender).limit(count).toList();
            IntStream.range(0, count).forEach(i -> named.add(log.subscribe("reader" + i, 1, checked(log))));
            TestCluster.await("sessions", () -> appenders.stream().allMatch(Appender::isConnected));
        }
        for (final Subscription subscription : named)
        {
            read(subscription, 1);
        }
        cluster.stop(0);
        cluster.stop(1);
        for (final Subscription subscription : named)
        {
            read(subscription, 2);
        }
        final CompletableFuture<Void> pending = append(client, 3, 3);

        // Five of these seconds are the wait for the command.
        assertTimeout(Duration.ofSeconds(15), () ->
        {
            named.subList(0, count).forEach(Subscription::close);
            assertThrows(SynodException.class, client::close);
        });
        assertNotNull(Bus.failureOf(pending));
    }
}
