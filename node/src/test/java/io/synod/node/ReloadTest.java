// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.logging.Logger;
import java.util.stream.Collectors;

import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.synod.journal.Durability;
import io.synod.member.config.LogLevel;
import io.synod.options.Option;
import io.synod.protocol.ConfigException;
import io.synod.transport.keys.KeyFile;
import io.synod.transport.keys.Keys;
import io.synod.transport.keys.Party;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Options that change while a node runs, and limits of clients, which are some of them. */
@Timeout(value = 1, threadMode = Timeout.ThreadMode.SEPARATE_THREAD, unit = TimeUnit.MINUTES)
final class ReloadTest
{
    private static final Duration LONG = Duration.ofSeconds(30);
    private static final Logger LOGGER = Logger.getLogger("io.synod");

    @TempDir
    private Path directory;
    private final Keys cluster = Keys.create();
    private final String members = TestCluster.membersOn(TestCluster.freePorts(1));

    private String write(final String name, final Keys keys)
    {
        final Path file = directory.resolve(name + ".keys");
        KeyFile.write(file, keys);
        return file.toString();
    }

    private SynodClient client(final String name)
    {
        final ClientConfig open = SynodClient.builder(members).config();
        final Keys keys = cluster.forClient(Party.client(name, Party.Right.parse("append")));
        return open.withTransport(open.transport().withKeys(write(name, keys))).connect();
    }

    private NodeBuilder builder()
    {
        return SynodNode.builder(0, members, directory.resolve("0"))
            .durability(Durability.WRITTEN).option("segmentLength", "64k").option("limits.maxBatchLength", "16k")
            .option("limits.maxCommandLength", "8k");
    }

    /** How many commands one after the other are acknowledged meanwhile. */
    private static int appendedWithin(final SynodClient client, final Duration time) throws Exception
    {
        final long endNs = System.nanoTime() + time.toNanos();
        int appended = 0;
        while (System.nanoTime() - endNs < 0)
        {
            client.append(new byte[8]).get();
            appended++;
        }
        return appended;
    }

    @Test
    void aClientThatIsHeldBackHoldsUpNobodyElse() throws Exception
    {
        final NodeBuilder options = builder().option("keys", write("cluster", cluster));
        try (SynodNode node = options.start();
            SynodClient loop = client("loop");
            SynodClient billing = client("billing"))
        {
            assertTrue(node.awaitLeader(LONG));
            loop.append(new byte[8]).get();
            billing.append(new byte[8]).get();

            assertEquals(List.of(), node.reload(options.option("clients.commandsPerSecond", "loop=20").setup()));
            final int held = appendedWithin(loop, Duration.ofMillis(700));
            final List<CompletableFuture<Long>> waiting = new ArrayList<>();
            for (int i = 0; i < 400; i++)
            {
                waiting.add(loop.append(new byte[8]));
            }
            for (int i = 0; i < 100; i++)
            {
                billing.append(new byte[8]).get();
            }
            assertTrue(held <= 20, () -> "at 20 a second, in 0.7 s: " + held);
            assertFalse(waiting.get(399).isDone(), "400 commands at 20 a second outlast 100 of somebody else");

            assertEquals(List.of(), node.reload(options.option("clients.commandsPerSecond", "").setup()));
            for (final CompletableFuture<Long> command : waiting)
            {
                assertTrue(command.get(LONG.toSeconds(), TimeUnit.SECONDS) > 0);
            }
        }
    }

    @Test
    void theLogIsTruncatedWhenThatIsSaidLater() throws Exception
    {
        final NodeBuilder options = builder();
        try (SynodNode node = options.start(); ClusterAdmin admin = node.clientConfig().connectAdmin())
        {
            assertTrue(node.awaitLeader(LONG));
            for (int i = 0; i < 100; i++)
            {
                node.append(new byte[8000]).get();
            }
            assertEquals(1, firstSequence(admin));

            final NodeSetup changed = options.option("retention.bytes", "128k").priority(3).setup();
            assertEquals(List.of("priority"), node.reload(changed));

            TestCluster.await("truncated", () -> append(node) && firstSequence(admin) > 1);
            assertEquals(List.of("priority"), node.reload(changed));
        }
    }

    @ParameterizedTest
    @CsvSource({ "warning, info, false, true", "info, error, true, false" })
    void theLogHasEventsFromTheLevelThatCountsThen(
        final String before, final String after, final boolean isStartLogged, final boolean isEndLogged)
    {
        final List<String> lines = new CopyOnWriteArrayList<>();
        final NodeBuilder options = builder().http("127.0.0.1:0").option("logLevel", before);
        LOGGER.setFilter(line -> !lines.add(line.getMessage()));
        try
        {
            try (SynodNode node = options.start())
            {
                assertEquals(List.of(), node.reload(options.option("logLevel", after).setup()));
            }
            TestCluster.await("the end is logged", () -> !isEndLogged || has(lines, "stopped cleanly"));
            TestCluster.await("the start is logged", () ->
                !isStartLogged || has(lines, "started, ") && has(lines, "serves the status page"));
            TestCluster.await("the change is logged", () -> has(lines, "logLevel="));
        }
        finally
        {
            LOGGER.setFilter(null);
        }
        assertTrue(has(lines, "logLevel=" + after + " is now in effect, instead of " + before), lines::toString);
        assertEquals(isStartLogged, has(lines, "started, "), lines::toString);
        assertEquals(isStartLogged, has(lines, "serves the status page"), lines::toString);
        assertEquals(isEndLogged, has(lines, "stopping"), lines::toString);
    }

    private static boolean has(final List<String> lines, final String beginning)
    {
        return lines.stream().anyMatch(line -> line.startsWith("member 0: " + beginning));
    }

    @Test
    void aLevelOfTheLogIncludesThoseAboveIt()
    {
        assertTrue(LogLevel.WARNING.includes(Level.WARNING) && LogLevel.WARNING.includes(Level.ERROR));
        assertFalse(LogLevel.ERROR.includes(Level.WARNING));
        assertEquals("logLevel=debug must be one of info, warning, error",
            assertThrows(ConfigException.class, () -> builder().option("logLevel", "debug").setup()).getMessage());
    }

    private static boolean append(final SynodNode node)
    {
        try
        {
            return node.append(new byte[8000]).join() > 0;
        }
        catch (final InterruptedException ex)
        {
            throw new AssertionError(ex);
        }
    }

    private static long firstSequence(final ClusterAdmin admin)
    {
        try
        {
            return admin.status(LONG).get(0).status().log.firstSequence();
        }
        catch (final InterruptedException ex)
        {
            throw new AssertionError(ex);
        }
    }

    private static Map<String, String> textsOf(final NodeSetup setup)
    {
        return NodeOptions.ofMember().stream().collect(Collectors.toMap(Option::name, setup.values()::textOf));
    }

    /** What is compared and shown are the names and values of a file. */
    @Test
    void everyValueCanBeReadBack()
    {
        final Properties properties = new Properties();
        final NodeSetup setup = builder().option("keys", write("cluster", cluster)).listen("0.0.0.0:7")
            .option("clients.bytesPerSecond", "1m,loop=10k").option("retention.age", "90s").heartbeatInterval(
                Duration.ofMillis(20)).setup();
        final Map<String, String> values = textsOf(setup);
        values.forEach((name, value) ->
        {
            if (!value.isEmpty())
            {
                properties.setProperty(name, value);
            }
        });

        assertEquals(values, textsOf(NodeSetup.load(properties)));
        assertEquals("90s", values.get("retention.age"));
        assertEquals("20ms", values.get("timing.heartbeatInterval"));
        assertEquals("1048576,loop=10240", values.get("clients.bytesPerSecond"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "loop=0     | clients.commandsPerSecond=loop=0 has 0, must be >= 1",
        "1,2        | clients.commandsPerSecond=1,2 has two numbers for all others",
        "a=1,a=2    | clients.commandsPerSecond=a=1,a=2 has two numbers for a",
        "loop=many  | clients.commandsPerSecond=many must be a number",
        "my loop=1  | the name 'my loop' must have" })
    void limitsThatCannotBeAreRefused(final String value, final String problem)
    {
        final ConfigException refusal = assertThrows(
            ConfigException.class, () -> builder().option("clients.commandsPerSecond", value).setup());
        assertTrue(refusal.getMessage().startsWith(problem), refusal::getMessage);
    }

    @Test
    void limitsNeedKeys()
    {
        Assumptions.assumeTrue(System.getProperty("synod.keys", "").isEmpty(), "these tests have keys");
        limitsThatCannotBeAreRefused("loop=1", "clients.commandsPerSecond and clients.bytesPerSecond need keys");
    }
}
