// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.client.ClientTimes;
import io.synod.journal.Durability;
import io.synod.options.OptionValues;
import io.synod.protocol.ConfigException;
import io.synod.replica.ReplicaConfig;
import io.synod.role.Limits;
import io.synod.role.Timing;
import io.synod.server.DeskConfig;
import io.synod.transport.aeron.MemberAddresses;
import io.synod.transport.aeron.TransportConfig;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Each component of the records has a property, and each mistake a message that names it. */
final class NodeOptionsTest
{
    private static final String MEMBERS = "0=127.0.0.1:20110,1=127.0.0.1:20120,2=127.0.0.1:20130";

    /** Other than the defaults, and allowed. */
    private static final Map<String, String> OTHERS = new TreeMap<>(Map.ofEntries(
        Map.entry("memberId", "1"),
        Map.entry("members", "0=127.0.0.1:20210,1=127.0.0.1:20220,2=127.0.0.1:20230"),
        Map.entry("dataDirectory", "elsewhere"),
        Map.entry("clusterName", "other"),
        Map.entry("timing.heartbeatInterval", "20ms"),
        Map.entry("timing.leaderTimeout", "350ms"),
        Map.entry("timing.retransmitInterval", "31ms"),
        Map.entry("timing.diskStallLimit", "2s"),
        Map.entry("timing.handOverTimeout", "3s"),
        Map.entry("limits.windowSlots", "512"),
        Map.entry("limits.windowBytes", "32m"),
        Map.entry("limits.maxBatchLength", "1100k"),
        Map.entry("limits.maxCommandLength", "100k"),
        Map.entry("limits.maxSessions", "77"),
        Map.entry("limits.rememberedRequests", "2048"),
        Map.entry("limits.fetchSlots", "78"),
        Map.entry("limits.decidedMarkSlots", "79"),
        Map.entry("priority", "3"),
        Map.entry("durability", "written"),
        Map.entry("segmentLength", "16m"),
        Map.entry("transport.driverMode", "shared"),
        Map.entry("transport.driverDirectory", "driver"),
        Map.entry("transport.peerTermLength", "32m"),
        Map.entry("transport.requestTermLength", "32m"),
        Map.entry("transport.answersTermLength", "512k"),
        Map.entry("transport.commandsTermLength", "8m"),
        Map.entry("transport.mtuLength", "1344"),
        Map.entry("transport.loopbackMtuLength", "4096"),
        Map.entry("transport.socketBufferLength", "3m"),
        Map.entry("transport.receiverWindowLength", "256k"),
        Map.entry("keys", "cluster.keys"),
        Map.entry("secret", "51e7a0c93d6b48f2a7c05d19e3f86b24"),
        Map.entry("sessionTimeout", "20s"),
        Map.entry("maxConnections", "99"),
        Map.entry("idleMode", "yield"),
        Map.entry("responseHost", "127.0.0.2"),
        Map.entry("ioThread", "false"),
        Map.entry("maxCommandLength", "12345"),
        Map.entry("times.connectInterval", "51ms"),
        Map.entry("times.keepAliveInterval", "201ms"),
        Map.entry("times.memberTimeout", "1001ms"),
        Map.entry("times.retryInterval", "501ms")));

    /** What the lower modules get of the options. */
    private record Views(
        int memberId, MemberAddresses members, Path dataDirectory, String clusterName, Timing timing, Limits limits,
        int priority, Durability durability, int segmentLength, TransportConfig transport, long sessionTimeoutNs,
        int maxConnections, IdleMode idleMode)
    {
        static Views of(final NodeSetup setup)
        {
            final ReplicaConfig replica = OptionViews.replica(setup);
            final DeskConfig desk = OptionViews.desk(setup);
            return new Views(setup.memberId(), setup.members(), setup.dataDirectory(), setup.clusterName(),
                replica.timing(), replica.limits(), replica.priority(), setup.journalConfig().durability(),
                setup.journalConfig().segmentLength(), setup.transport(), desk.sessionTimeoutNs(),
                desk.maxConnections(), setup.get(NodeOptions.IDLE_MODE));
        }
    }

    @TempDir
    private Path directory;

    @Test
    void aBuilderBeginsWithASetupAndOverridesItsOptions()
    {
        final NodeSetup base =
            SynodNode.builder(0, "0=127.0.0.1:20110", Path.of("data")).clusterName("shop").priority(1).join().setup();

        final NodeSetup changed = SynodNode.builder(base).priority(2).setup();

        assertSame(base, SynodNode.builder(base).setup());
        assertEquals(Views.of(base.with(NodeOptions.PRIORITY, 2)).toString(), Views.of(changed).toString());
        assertTrue(changed.get(NodeOptions.JOIN));
    }

    @Test
    void everyComponentOfANodeHasAProperty() throws ReflectiveOperationException
    {
        final List<String> names = new ArrayList<>();
        collect(Views.class, "", names);
        for (final String name : names)
        {
            final Properties properties = required();
            final Object before = component(Views.of(NodeSetup.load(properties)), name);
            properties.setProperty(propertyOf(name), valueOf(propertyOf(name)));
            assertNotEquals(before.toString(), component(Views.of(NodeSetup.load(properties)), name).toString(), name);
        }
        assertTrue(names.size() >= 33, names.toString());
    }

    @Test
    void everyComponentOfAClientHasAProperty() throws ReflectiveOperationException
    {
        final List<String> names = new ArrayList<>();
        collect(ClientConfig.class, "", names);
        // It is derived from the keep-alive interval.
        names.remove("times.ownAckTimeout");
        for (final String name : names)
        {
            final Properties properties = new Properties();
            properties.setProperty("members", MEMBERS);
            final Object before = component(ClientConfig.load(properties), name);
            properties.setProperty(propertyOf(name), valueOf(propertyOf(name)));
            assertNotEquals(before.toString(), component(ClientConfig.load(properties), name).toString(), name);
        }
    }

    @Test
    void aDeclaredRangeIsEnforcedInFilesAndInTheBuilder()
    {
        assertRefusal("priority", "9", "priority=9 must be in [0, 8]");
        assertRefusal("sessionTimeout", "99ms", "sessionTimeout=99ms must be >= 100ms");
        assertRefusal("transport.peerTermLength", "24m", "peerTermLength=24m must be a power of two in [64k, 1g]");
        final NodeBuilder builder = SynodNode.builder(0, MEMBERS, Path.of("data")).retainBytes(-1);
        assertEquals("retention.bytes=-1 must be >= 0",
            assertThrows(ConfigException.class, builder::setup).getMessage());
        assertEquals(0, builder.option("retention.bytes", "0").setup().retention().bytes(), "the last value wins");
    }

    @Test
    void aReloadTakesOnlyTheReloadableOptions()
    {
        final NodeSetup started = SynodNode.builder(0, MEMBERS, Path.of("data")).retainBytes(1024).priority(1).setup();
        final NodeSetup changed = SynodNode.builder(0, MEMBERS, Path.of("data")).option("logLevel", "error").setup();

        assertEquals(List.of("logLevel=error is now in effect, instead of info",
            "retention.bytes=(not set) is now in effect, instead of 1k"),
            started.values().changesTo(started.reloadedFrom(changed).values(), NodeOptions.ofMember()).stream()
                .map(OptionValues.Change::message).toList());
    }

    /** Not all that read keys think of a transport. */
    private static String propertyOf(final String component)
    {
        return component.replace("transport.keys", "keys").replace("transport.secret", "secret");
    }

    private static String valueOf(final String name)
    {
        final String value = OTHERS.get(name);
        assertTrue(value != null, "a component that this test does not know: " + name);
        return value;
    }

    private static void collect(final Class<?> type, final String prefix, final List<String> names)
    {
        for (final RecordComponent component : type.getRecordComponents())
        {
            if (component.getType().isRecord())
            {
                collect(component.getType(), prefix + component.getName() + ".", names);
            }
            else
            {
                names.add(prefix + component.getName().replaceFirst("Ns$", ""));
            }
        }
    }

    private static Object component(final Object parent, final String path) throws ReflectiveOperationException
    {
        Object found = parent;
        for (final String name : path.split("\\.", -1))
        {
            found = component(found, name, name + "Ns");
        }
        return found;
    }

    private static Object component(final Object parent, final String name, final String nameWithUnit)
        throws ReflectiveOperationException
    {
        for (final RecordComponent component : parent.getClass().getRecordComponents())
        {
            if (component.getName().equals(name) || component.getName().equals(nameWithUnit))
            {
                return component.getAccessor().invoke(parent);
            }
        }
        throw new AssertionError("no " + name + " in " + parent.getClass());
    }

    @Test
    void readsAFile() throws IOException
    {
        final Path file = directory.resolve("node.properties");
        Files.writeString(file, "memberId = 2\nmembers = " + MEMBERS + "\ndataDirectory = d\n" +
            "timing.heartbeatInterval = 10ms\ndurability = Written\nsegmentLength = 8_388_608\n");

        final Views config = Views.of(NodeSetup.load(file));

        assertEquals(2, config.memberId());
        assertEquals(10_000_000, config.timing().heartbeatIntervalNs());
        assertEquals(50_000_000, config.timing().leaderTimeoutNs(), "follows from the heartbeat");
        assertEquals(Durability.WRITTEN, config.durability());
        assertEquals(8 << 20, config.segmentLength());
    }

    @Test
    void whatIsNotSaidIsTheDefault()
    {
        final Views config = Views.of(NodeSetup.load(required()));
        final Views defaults = Views.of(Setups.of(0, MEMBERS, Path.of("data")));

        assertEquals(defaults.timing(), config.timing());
        assertEquals(defaults.limits(), config.limits());
        assertEquals(defaults.transport(), config.transport());
        assertEquals(defaults.idleMode(), config.idleMode());
    }

    @Test
    void namesWhatIsWrong() throws IOException
    {
        assertRefusal("timing.hartbeat", "50ms",
            "unknown option timing.hartbeat: did you mean timing.heartbeatInterval? The options are ");
        assertRefusal("timing.heartbeatInterval", "50 parsecs", "timing.heartbeatInterval=50 parsecs must be a dur");
        assertRefusal("segmentLength", "64q", "segmentLength=64q must be a number");
        assertRefusal("segmentLength", "64g", "segmentLength=64g must be <= 2147483647");
        assertRefusal("segmentLength", "1000", "segmentLength=1000 must be a power of two");
        assertRefusal("idleMode", "doze", "idleMode=doze must be one of backoff, yield, spin");
        assertRefusal("timing.leaderTimeout", "100ms",
            "timing.heartbeatInterval=60000000ns must be <= timing.leaderTimeout/3=33333333ns");
        assertRefusal("memberId", "7", "memberId=7 must be one of members=" + MEMBERS);
        assertRefusal("transport.driverDirectory", "data/driver", "must not be dataDirectory=data, be inside it");
        assertRefusal("members", "0=nowhere", "members: '0=nowhere' has no port");
        assertRefusal("limits.maxBatchLength", "3m", "transport.peerTermLength=16777216 limits a frame to 2096128 " +
            "bytes, but a frame must hold limits.maxBatchLength=3145728: make it at least 33554432");
        assertRefusal("limits.maxBatchLength", "16m", "limits.maxBatchLength=16777216 must be <= 16776192, the max");
        assertRefusal("limits.maxBatchLength", "20m", "limits.maxBatchLength=20971520 must be <= 16776192, the max");
        assertRefusal("limits.maxCommandLength", "20m", "limits.maxCommandLength=20971520 must be <= 16776192, the ma");
        assertRefusal("limits.maxCommandLength", "2m", "limits.maxCommandLength=2097152 must fit with its header " +
            "into limits.maxBatchLength=1052672: make that at least 2097");
        assertRefusal("limits.windowBytes", "1m", "limits.windowBytes=1048576 must be at least limits.maxBatchLength=" +
            "1052672: raise the one or lower the other");
        assertTrue(assertThrows(ConfigException.class, () -> NodeSetup.load(new Properties())).getMessage()
            .startsWith("members is missing: give it, as in members=0=127.0.0.1:20110,"));
        assertTrue(assertThrows(ConfigException.class, () -> NodeSetup.load(directory.resolve("none"))).getMessage()
            .startsWith("there is no options file "));
    }

    private static void assertRefusal(final String name, final String value, final String part)
    {
        final Properties properties = required();
        properties.setProperty(name, value);
        final String message =
            assertThrows(ConfigException.class, () -> NodeSetup.load(properties)).getMessage();
        assertTrue(message.contains(part), message);
    }

    private static Properties required()
    {
        final Properties properties = new Properties();
        properties.setProperty("memberId", "0");
        properties.setProperty("members", MEMBERS);
        properties.setProperty("dataDirectory", "data");
        return properties;
    }

    @Test
    void aBuilderSetsTheSameOptionsAsAFile()
    {
        final Properties file = required();
        file.putAll(Map.ofEntries(
            Map.entry("clusterName", "other"),
            Map.entry("durability", "written"),
            Map.entry("idleMode", "yield"),
            Map.entry("priority", "3"),
            Map.entry("timing.heartbeatInterval", "20ms"),
            Map.entry("timing.leaderTimeout", "350ms"),
            Map.entry("sessionTimeout", "20s"),
            Map.entry("maxConnections", "99"),
            Map.entry("limits.maxCommandLength", "100k"),
            Map.entry("keys", "cluster.keys"),
            Map.entry("limits.maxSessions", "77")));
        final NodeSetup built = SynodNode.builder(0, MEMBERS, Path.of("data")).clusterName("other")
            .durability(Durability.WRITTEN).idleMode(IdleMode.YIELD).priority(3)
            .heartbeatInterval(Duration.ofMillis(20)).leaderTimeout(Duration.ofMillis(350))
            .sessionTimeout(Duration.ofSeconds(20)).maxConnections(99).maxCommandLength(100 << 10)
            .keys(Path.of("cluster.keys")).option("limits.maxSessions", "77")
            .readLease(Duration.ofMillis(300)).retainBytes(1 << 30).retainAge(Duration.ofDays(2))
            .join().autoReplace().startByMajority().setup();
        assertEquals(Views.of(NodeSetup.load(file)).toString(), Views.of(built).toString());
        assertEquals(Duration.ofMillis(300).toNanos(), built.get(NodeOptions.READ_LEASE));
        assertEquals(1 << 30, built.retention().bytes());
        assertEquals(Duration.ofDays(2).toNanos(), built.retention().ageNs());
        assertTrue(built.get(NodeOptions.JOIN) && built.get(NodeOptions.AUTO_REPLACE) &&
            built.get(NodeOptions.START_BY_MAJORITY));
        final NodeBuilder wrong = SynodNode.builder(0, MEMBERS, Path.of("data")).option("prority", "3");
        final String message = assertThrows(ConfigException.class, wrong::setup).getMessage();
        assertTrue(message.startsWith("unknown option prority: did you mean priority?"), message);
    }

    @Test
    void knowsTheRecordsThatItReads()
    {
        // Should one of them become a class, the reflection above would look past it.
        assertTrue(Timing.class.isRecord() && Limits.class.isRecord() && TransportConfig.class.isRecord() &&
            ClientTimes.class.isRecord());
    }
}
