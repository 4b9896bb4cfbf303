// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

import io.synod.Appender;
import io.synod.LogInfo;
import io.synod.LogOptions;
import io.synod.Start;
import io.synod.SynodException;
import io.synod.client.logs.ClusterLogs;
import io.synod.client.loop.LogRoute;
import io.synod.failure.Reason;
import io.synod.member.metrics.Metric;
import io.synod.node.ManualPlacement.Numbers;
import io.synod.transport.client.MemberChange;
import io.synod.transport.keys.Party;

import static io.synod.node.ManualPlacement.command;
import static io.synod.node.ManualPlacement.resultOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Clients with credentials for some logs, at a real node. {@code RightsCheckTest} has every request. */
@Tag("slow")
@Tag("once")
final class NamedLogCredentialsTest
{
    private static final String ALL_RIGHTS = "append,read,administer";
    private static final Duration PATIENCE = Duration.ofNanos(TestCluster.DEADLINE_NS);

    @TempDir
    private static Path directory;
    private static Credentials credentials;
    private static ManualPlacement nodes;
    private static LogRoute billing;
    private static LogRoute orders;

    @BeforeAll
    static void start()
    {
        credentials = new Credentials(directory);
        nodes = new ManualPlacement(
            directory, 1, config -> credentials.setup(config).with(NodeOptions.COMMAND_RATES, Map.of("slow", 1L)));
        billing = nodes.create(2, "billing/eu", 1, LogOptions.defaults());
        orders = nodes.create(3, "orders", 1, LogOptions.defaults());
    }

    @AfterAll
    static void stop()
    {
        CloseHelper.close(nodes);
    }

    private static SynodClient client(final String rights, final String logs)
    {
        return client(nodes.members, rights, logs);
    }

    private static SynodClient client(final String members, final String rights, final String logs)
    {
        final Party party = Credentials.party("app", rights, "");
        return credentials.config(members, logs.isEmpty() ? party : party.withLogs(logs)).connect();
    }

    private static NamedLog open(final SynodClient client, final LogRoute route)
    {
        return (NamedLog)((ClusterLogs)client.logs()).open(route, LogOptions.defaults());
    }

    private static void assertRefused(final String text, final Executable use)
    {
        final RuntimeException refusal = assertThrows(RuntimeException.class, use);
        assertEquals(Reason.NOT_PERMITTED, SynodException.failureOf(refusal).orElseThrow().reason());
        assertTrue(refusal.getMessage().contains(text), refusal::getMessage);
    }

    @Test
    void aPrefixReachesItsLogsOnly() throws Exception
    {
        try (SynodClient client = client(ALL_RIGHTS, "billing/"))
        {
            final NamedLog log = open(client, billing);
            final long sequence = resultOf(log.append(command(1, 8)));
            assertEquals(1, log.subscribe(Start.sequence(sequence), new Numbers()).poll(1, PATIENCE));
            assertTrue(log.admin(client.admin().config()).subscriptions(PATIENCE).isPresent());
            assertEquals(1, client.admin().status(PATIENCE).size());

            assertRefused("not 'orders'", () -> open(client, orders).append(command(1, 8)));
            assertRefused("not 'orders'", () -> open(client, orders).subscribe(Start.beginning(), new Numbers()));
            assertRefused("not 'orders'", () -> open(client, orders).admin(client.admin().config()));
            assertRefused("not the default log", () -> client.append(command(1, 8)));
            assertRefused("not the default log", () -> client.subscribe(Start.beginning(), new Numbers()));
            assertRefused("or the cluster",
                () -> log.admin(client.admin().config()).change(MemberChange.REMOVE, 0, PATIENCE));
        }
    }

    @Test
    void rightsApplyToNamedLogs() throws Exception
    {
        try (SynodClient reader = client("read", "billing/"); SynodClient writer = client("append", Party.ALL_LOGS))
        {
            assertTrue(resultOf(writer.append(command(1, 8))) > 0);
            assertTrue(resultOf(open(writer, billing).append(command(1, 8))) > 0);

            assertRefused("no right to append", () -> open(reader, billing).newAppender());
            assertRefused("no right to administer", () -> open(reader, billing).access().connectForBackup());
            assertRefused("no right to read", () -> open(writer, billing).subscribe(Start.now(), new Numbers()));
        }
    }

    @Test
    void credentialsWithoutLogsReachTheDefaultLogOnly() throws Exception
    {
        try (SynodClient client = client(ALL_RIGHTS, ""))
        {
            assertTrue(resultOf(client.append(command(1, 8))) > 0);

            assertRefused("only the default log", () -> open(client, billing).append(command(1, 8)));
        }
    }

    @Test
    void theCatalogRespectsThePrefixAndTheRights(@TempDir final Path own) throws Exception
    {
        try (TestCluster cluster = new TestCluster(own, 1, null,
            config -> credentials.setup(config).with(NodeOptions.NAMED_LOGS, true));
            SynodClient admin = client(cluster.members(), ALL_RIGHTS, "billing/");
            SynodClient writer = client(cluster.members(), "append", "billing/");
            SynodClient plain = client(cluster.members(), ALL_RIGHTS, ""))
        {
            final LogOptions single = LogOptions.defaults().withReplicas(1);
            resultOf(cluster.node(0).logs().create("orders", single));
            resultOf(admin.logs().create("billing/eu", single));

            assertEquals(1, resultOf(writer.log("billing/eu").append(command(1, 8))));
            assertEquals(List.of("billing/eu"), resultOf(writer.logs().list("")).stream().map(LogInfo::name).toList());
            assertRefused("start with 'billing/'", () -> admin.log("orders"));
            assertRefused("start with 'billing/'", () -> admin.logs().create("other", single).join());
            assertRefused("start with 'billing/'", () -> admin.logs().drop("orders").join());
            assertRefused("no right to administer", () -> writer.logs().create("billing/us", single).join());
            assertRefused("no right to administer", () -> writer.logs().drop("billing/eu").join());
            assertRefused("only the default log", () -> plain.log("orders"));
            assertRefused("only the default log", () -> plain.logs().list("").join());
            resultOf(admin.logs().drop("billing/eu"));
        }
    }

    /** A rate limit leaves a log without capacity for as long as the test needs. */
    @Test
    void commandsThatWaitForCapacityDoNotBlockTheStream() throws Exception
    {
        final Party slow = Credentials.party("slow", "append", "").withLogs(Party.ALL_LOGS);
        try (SynodClient client = credentials.config(nodes.members, slow).connect())
        {
            final NamedLog held = open(client, nodes.create(4, 1));
            final List<CompletableFuture<Long>> waiting =
                Stream.generate(() -> held.appendAsync(command(1, 8))).limit(1000).toList();
            resultOf(waiting.get(0));

            // OpenSession travels in the stream of commands.
            final Appender other = open(client, nodes.create(5, 1)).newAppender();
            TestCluster.await("a session", () -> other.poll(TestCluster.NOBODY) >= 0 && other.isConnected());

            assertFalse(waiting.get(999).isDone());
            client.abort();
        }
    }

    /** A route with a wrong name passes the client's own check. */
    @Test
    void theMemberChecksTheNameThatItKnows() throws Exception
    {
        final LogRoute misnamed = new LogRoute("billing/other", () -> {});
        misnamed.update(orders.id(), orders.replicas());
        try (SynodClient client = client(ALL_RIGHTS, "billing/"))
        {
            final CompletableFuture<Long> refused = open(client, misnamed).append(command(1, 8));

            // Its Connect precedes these commands in the same stream.
            final NamedLog allowed = open(client, billing);
            for (int i = 0; i < 20; i++)
            {
                resultOf(allowed.append(command(1, 8)));
            }

            assertFalse(refused.isDone());
            assertEquals(0, nodes.metric(0, orders.id(), Metric.CONNECTIONS));
            client.abort();
        }
    }
}
