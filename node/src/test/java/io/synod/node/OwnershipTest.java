// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.OrderedLog;
import io.synod.Start;
import io.synod.Subscription;
import io.synod.client.loop.RawClient;
import io.synod.client.loop.RawClient.Line;
import io.synod.protocol.AppendRequest;
import io.synod.protocol.ConfigException;
import io.synod.transport.client.SnapshotOutcome;
import io.synod.transport.keys.KeyFile;
import io.synod.transport.keys.SecretText;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Named subscriptions and sessions keep their owners, whatever happens to the cluster. */
@Tag("slow")
@Timeout(value = 3, threadMode = Timeout.ThreadMode.SEPARATE_THREAD, unit = TimeUnit.MINUTES)
final class OwnershipTest
{
    private static final Duration LONG = Duration.ofMinutes(1);

    @TempDir
    private Path directory;
    private Credentials credentials;
    private final GuardedMachine[] machines = new GuardedMachine[3];

    @BeforeEach
    void makeKeys()
    {
        credentials = new Credentials(directory);
    }

    private TestCluster start(final int count) throws Exception
    {
        return start(count, UnaryOperator.identity());
    }

    /** For tests with a raw client, which sends no request again after an election. */
    private TestCluster startSteady(final int count) throws Exception
    {
        return start(count, config -> config);
    }

    private TestCluster start(final int count, final UnaryOperator<NodeSetup> timing) throws Exception
    {
        final TestCluster cluster = new TestCluster(directory, count, id -> machines[id] = new GuardedMachine(),
            config -> credentials.setup(timing.apply(config)
                .with(NodeOptions.SESSION_TIMEOUT, Duration.ofMinutes(10).toNanos())));
        for (int i = 0; i < 20; i++)
        {
            cluster.node(0).append(new byte[1]).get();
        }
        return cluster;
    }

    private ClientConfig as(final TestCluster cluster, final String name, final String rights)
    {
        return credentials.config(cluster, Credentials.party(name, rights, ""));
    }

    /** Reads one command under the name billing, saves the position, and returns the command's sequence. */
    private static long readOne(final OrderedLog log, final long from) throws InterruptedException
    {
        final long[] read = new long[1];
        try (Subscription billing = log.subscribe(
            "billing", from, (sequence, timeNs, session, buffer, offset, length) -> read[0] = sequence))
        {
            TestCluster.await("a command", () -> billing.poll(1) > 0);
            assertTrue(billing.savePosition(LONG));
        }
        return read[0];
    }

    private long readOneAs(final TestCluster cluster, final String name) throws InterruptedException
    {
        try (SynodClient client = as(cluster, name, "read").connect())
        {
            return readOne(client, 1);
        }
    }

    private void assertCannotMove(final TestCluster cluster, final String name)
    {
        try (SynodClient client = as(cluster, name, "read").connect())
        {
            final String why = assertThrows(IllegalStateException.class, () -> readOne(client, 15)).getMessage();
            assertTrue(why.startsWith("named subscription 'billing' belongs to another client"), why);
        }
    }

    @Test
    void aNameKeepsItsOwnerAfterAFailOver() throws Exception
    {
        try (TestCluster cluster = start(3))
        {
            assertEquals(1, readOneAs(cluster, "accounts"));
            cluster.stop(cluster.leader());

            assertCannotMove(cluster, "reports");
            assertEquals(2, readOneAs(cluster, "accounts"));
        }
    }

    @Test
    void aNameKeepsItsOwnerInASnapshotAndWithANewSecret() throws Exception
    {
        try (TestCluster cluster = start(1))
        {
            assertEquals(1, readOneAs(cluster, "accounts"));
            snapshotAndStop(cluster);
            KeyFile.renew(credentials.clusterFile);
            KeyFile.retire(credentials.clusterFile);
            cluster.start(0);

            assertCannotMove(cluster, "reports");
            assertEquals(2, readOneAs(cluster, "accounts"));
        }
    }

    private static void snapshotAndStop(final TestCluster cluster) throws InterruptedException
    {
        assertEquals(SnapshotOutcome.WRITTEN, cluster.node(0).admin().takeSnapshot(0, LONG).orElseThrow().outcome());
        cluster.stop(0);
    }

    @Test
    void anAdministratorAssignsANameAndOnlyItsOwnerRemovesIt() throws Exception
    {
        try (TestCluster cluster = start(1);
            ClusterAdmin operator = as(cluster, "operator", "administer").connectAdmin();
            ClusterAdmin accounts = as(cluster, "accounts", "read").connectAdmin())
        {
            assertEquals(1, readOne(cluster.node(0), 1));
            assertCannotMove(cluster, "accounts");
            assertThrows(ConfigException.class, () -> accounts.removeSubscription("billing", LONG));
            assertThrows(NoSuchElementException.class, () -> operator.assignSubscription("bills", "accounts", LONG));
            assertThrows(ConfigException.class, () -> operator.assignSubscription("billing", "a b", LONG));

            assertTrue(operator.assignSubscription("billing", "accounts", LONG));

            assertEquals(2, readOneAs(cluster, "accounts"));
            assertTrue(accounts.removeSubscription("billing", LONG));
            assertEquals(List.of(), accounts.subscriptions(LONG).orElseThrow());
        }
    }

    @Test
    void aMemberWithASecretTellsClientsApartByTheirKeyFiles() throws Exception
    {
        final String secret = "51e7a0c93d6b48f2a7c05d19e3f86b24";
        Files.delete(credentials.clusterFile);
        KeyFile.write(credentials.clusterFile, SecretText.parse(secret));
        try (TestCluster cluster = new TestCluster(directory, 1, id -> new GuardedMachine(),
            config -> config.with(NodeOptions.SECRET, secret)))
        {
            for (int i = 0; i < 20; i++)
            {
                cluster.node(0).append(new byte[1]).get();
            }

            assertEquals(1, readOneAs(cluster, "accounts"));
            assertCannotMove(cluster, "reports");
        }
    }

    @Test
    void aNameFromATimeWithoutCredentialsGoesToTheFirstClientThatUsesIt() throws Exception
    {
        Files.writeString(credentials.clusterFile, "open\n", StandardOpenOption.APPEND);
        try (TestCluster cluster = start(1))
        {
            final ClientConfig config = SynodClient.builder(cluster.members()).config();
            try (SynodClient withoutKeys = config.withTransport(config.transport().withKeys("")).connect())
            {
                assertEquals(1, readOne(withoutKeys, 1));
            }

            assertEquals(2, readOneAs(cluster, "accounts"));
            assertCannotMove(cluster, "reports");
        }
    }

    /** The session begins while the cluster is open to clients without credentials, and is loaded from a snapshot. */
    @Test
    void aSessionKeepsItsOwnerAfterARestart() throws Exception
    {
        final String closed = Files.readString(credentials.clusterFile);
        Files.writeString(credentials.clusterFile, closed + "open\n");
        try (TestCluster cluster = startSteady(1))
        {
            final long session;
            try (RawClient owner = new RawClient(as(cluster, "billing", "append,read")))
            {
                session = owner.connect(0).openSession();
            }
            snapshotAndStop(cluster);
            Files.writeString(credentials.clusterFile, closed);
            cluster.start(0);
            cluster.node(0).append(new byte[1]).get();

            assertOnlyTheOwnerAppends(cluster, session);
        }
    }

    @Test
    void aSessionKeepsItsOwnerAfterAFailOver() throws Exception
    {
        try (TestCluster cluster = startSteady(3))
        {
            final long[] session = new long[1];
            try (SynodClient owner = as(cluster, "billing", "append,read").connect();
                Subscription log = owner.subscribe(Start.sequence(owner.append(new byte[1]).get()),
                    (sequence, timeNs, sessionId, buffer, offset, length) -> session[0] = sessionId))
            {
                TestCluster.await("its command", () -> log.poll(1) > 0);
                final int first = cluster.leader();
                cluster.stop(first);
                cluster.node((first + 1) % 3).append(new byte[1]).get();

                try (RawClient sameName = new RawClient(as(cluster, "billing", "append")))
                {
                    final Line line = sameName.connect(cluster.leader());
                    line.send(to -> to.sendAskAnswers(session[0], 1));
                    line.send(to -> to.sendCloseSession(session[0]));
                    // The member takes this request after the two above.
                    line.openSession();
                    assertEquals("mine", new String(owner.submit(bytes("mine")).get(), StandardCharsets.US_ASCII));
                    line.status();
                    assertFalse(line.has("onResult") || line.has("onSessionClosed"));
                }
            }
        }
    }

    private static byte[] bytes(final String text)
    {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    private void assertOnlyTheOwnerAppends(final TestCluster cluster, final long session)
    {
        for (final String who : List.of("reports append,read", "billing append", "billing append,read"))
        {
            try (RawClient client = new RawClient(as(cluster, who.split(" ")[0], who.split(" ")[1])))
            {
                final Line line = client.connect(0);
                line.send(to -> to.sendAppend(AppendRequest.of(session, 1, bytes(who))));
                // Commands keep their order: this one is applied after the one above, if that is.
                final long own = line.openSession();
                final String last = "after " + who;
                final Line second = client.connect(0);
                second.send(to -> to.sendAppend(AppendRequest.of(own, 1, bytes(last))));
                client.await(last, () -> machines[0].applied.contains(last));
                assertEquals("billing append,read".equals(who), machines[0].applied.contains(who), who);
            }
        }
    }
}
