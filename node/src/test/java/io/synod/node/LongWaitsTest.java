// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.Appender;
import io.synod.CommandHandler;
import io.synod.Consistency;
import io.synod.Start;
import io.synod.Subscription;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.failure.SynodFailure;
import io.synod.journal.Durability;
import io.synod.transport.keys.KeyFile;
import io.synod.transport.keys.Keys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

/** Clients whose requests cannot succeed, on real sockets. */
@Tag("slow")
@Tag("once")
final class LongWaitsTest
{
    private static final Logger LOGGER = Logger.getLogger("io.synod");
    private static final byte[] COMMAND = {1};
    private static final CommandHandler IGNORE = (sequence, timeNs, sessionId, buffer, offset, length) -> {};

    private final List<String> warnings = new CopyOnWriteArrayList<>();
    private final List<AutoCloseable> opened = new ArrayList<>();
    private final Handler handler = new Handler()
    {
        @Override
        public void publish(final LogRecord line)
        {
            warnings.add(line.getLevel() + " " + line.getMessage());
        }

        @Override
        public void flush()
        {
            // Nothing is buffered.
        }

        @Override
        public void close()
        {
            // Nothing is open.
        }
    };

    @TempDir
    private Path directory;

    @BeforeEach
    void listen()
    {
        LOGGER.addHandler(handler);
    }

    @AfterEach
    void closeAll()
    {
        LOGGER.removeHandler(handler);
        CloseHelper.closeAll(opened);
    }

    private static String freeAddresses(final int count)
    {
        return TestCluster.membersOn(TestCluster.freePorts(count));
    }

    private String keyFile(final String name)
    {
        KeyFile.write(directory.resolve(name), Keys.create());
        return directory.resolve(name).toString();
    }

    private SynodNode start(final int memberId, final String members, final String keys)
    {
        final SynodNode node = SynodNode.builder(memberId, members, directory.resolve("member" + opened.size()))
            .clusterName("orders").option("keys", keys).option("segmentLength", "4m").durability(Durability.WRITTEN)
            .start();
        opened.add(0, node);
        return node;
    }

    private SynodClient connect(final String members, final String clusterName, final String keys)
    {
        final SynodClient client = SynodClient.builder(members).clusterName(clusterName).option("keys", keys).connect();
        opened.add(0, client);
        return client;
    }

    private long count(final String who, final String cause)
    {
        return warnings.stream()
            .filter(line -> line.startsWith("WARNING " + who + " has waited for ") && line.contains(cause)).count();
    }

    private static void awaitCause(final CompletableFuture<?> future, final Reason reason, final String text)
    {
        TestCluster.await("a timeout with " + reason + " and '" + text + "'", () ->
        {
            final TimeoutException timeout =
                assertThrows(TimeoutException.class, () -> future.get(20, TimeUnit.MILLISECONDS));
            final SynodFailure failure = SynodException.failureOf(timeout).orElseThrow();
            assertFalse(failure.isRetrySafe());
            return failure.reason() == reason && timeout.getMessage().contains(text);
        });
    }

    @Test
    void everyKindOfWaitIsLoggedOnceWithItsCause() throws Exception
    {
        final String open = freeAddresses(1);
        final String locked = freeAddresses(1);
        final String down = freeAddresses(1);
        start(0, open, "");
        start(0, locked, keyFile("cluster.keys"));
        final String otherKeys = keyFile("other.keys");

        final CompletableFuture<Long> append = connect(open, "billing", "").append(COMMAND);
        final CompletableFuture<byte[]> query = connect(open, "orders", otherKeys).query(COMMAND, Consistency.LOCAL);
        final SynodClient withoutKeys = connect(locked, "orders", "");
        final List<Appender> appenders = List.of(withoutKeys.newAppender(), withoutKeys.newAppender());
        final Subscription plain = connect(locked, "orders", otherKeys).subscribe(Start.beginning(), IGNORE);
        final Subscription named = connect(down, "orders", "").subscribe("audit", 1, IGNORE);

        final String otherName = "this client has clusterName 'billing', but member 0 at " + open.substring(2) +
            " belongs to cluster 'orders'. Correct clusterName";
        TestCluster.await("all five warnings", () ->
        {
            appenders.forEach(appender -> appender.poll(TestCluster.NOBODY));
            plain.poll(1);
            named.poll(1);
            assertThrows(TimeoutException.class, () -> append.get(5, TimeUnit.MILLISECONDS));
            return count("append", otherName) > 0 && count("a query", "responds only without credentials") > 0 &&
                count("an appender", "require credentials, and this client has none") > 0 &&
                count("a subscription", "reject the credentials in " + otherKeys) > 0 &&
                count("a named subscription", down.substring(2) + " is not listening") > 0;
        });
        awaitCause(append, Reason.WRONG_CLUSTER, otherName);
        awaitCause(query, Reason.WRONG_CREDENTIALS, "responds only without credentials");

        for (int i = 0; i < 50; i++)
        {
            appenders.forEach(appender -> appender.poll(TestCluster.NOBODY));
            assertThrows(TimeoutException.class, () -> append.get(10, TimeUnit.MILLISECONDS));
        }
        assertEquals(1, count("append", otherName), warnings::toString);
        assertEquals(1, count("an appender", "has none"), warnings::toString);
    }

    @Test
    void aNewConnectionDoesNotBlameCredentialsThatTheMembersHaveAccepted() throws Exception
    {
        final int[] ports = TestCluster.freePorts(1);
        final String members = TestCluster.membersOn(ports);
        final String keys = keyFile("cluster.keys");
        final SynodNode node = start(0, members, keys);
        final SynodClient client = connect(members, "orders", keys);
        client.subscribe(Start.now(), IGNORE).close();

        // A member that is still starting has bound its port, but does not respond.
        node.close();
        opened.add(new DatagramSocket(ports[0], InetAddress.getLoopbackAddress()));

        awaitCause(client.append(COMMAND), Reason.UNREACHABLE, "the members have stopped responding");
    }

    @Test
    void timeoutsFollowTheCauseUntilTheRequestSucceeds() throws Exception
    {
        final String members = freeAddresses(2);
        final SynodClient client = connect(members, "orders", "");
        final CompletableFuture<Long> append = client.append(COMMAND);
        awaitCause(append.thenApply(String::valueOf), Reason.UNREACHABLE, "no member is reachable: member 0 at ");

        final CompletableFuture<Long> limited = append.copy().orTimeout(1, TimeUnit.MILLISECONDS);
        final ExecutionException failed = assertThrows(ExecutionException.class, limited::get);
        assertInstanceOf(TimeoutException.class, failed.getCause());
        assertEquals(Reason.UNREACHABLE, SynodException.failureOf(failed).orElseThrow().reason());

        start(0, members, "");
        awaitCause(append, Reason.NO_LEADER, "is waiting for members 1");

        final SynodNode second = start(1, members, "");
        assertEquals(1, append.orTimeout(Long.MAX_VALUE, TimeUnit.DAYS).get(1, TimeUnit.MINUTES));

        second.close();
        awaitCause(client.append(COMMAND), Reason.NO_LEADER, "there is no leader");
    }
}
