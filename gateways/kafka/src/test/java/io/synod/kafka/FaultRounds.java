// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka;

import java.io.IOException;
import java.net.ConnectException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;

import io.synod.testkit.JavaProcess;
import io.synod.testkit.LoopbackPorts;
import io.synod.tools.SynodCommand;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Three members and two instances of a Kafka application, as processes that are killed and paused in turn. */
final class FaultRounds implements AutoCloseable
{
    private static final int SIZE = 3;
    private static final int INSTANCES = 2;
    private static final int ROUNDS = Integer.getInteger("synod.events", 1);
    private static final long EXIT_SECONDS = 120;
    /** The clients' default request timeout, after which they ask for the first time. */
    private static final long TAKEOVER_SECONDS = 30;
    /** As in the systemd unit. */
    private static final String WATCHDOG_SECONDS = "30";

    final String servers;

    private final Path directory;
    private final Class<?> application;
    private final String group;
    private final int[] ports = LoopbackPorts.find(2 * SIZE);
    private final List<JavaProcess> processes = new ArrayList<>();
    private final JavaProcess[] members;
    private final JavaProcess[] instances = new JavaProcess[INSTANCES];

    /** Starts the members. The application's arguments will be the servers, and a directory for its state. */
    FaultRounds(final Path directory, final Class<?> application, final String group)
    {
        this.directory = directory;
        this.application = application;
        this.group = group;
        servers =
            IntStream.range(0, SIZE).mapToObj(id -> "127.0.0.1:" + ports[SIZE + id]).collect(Collectors.joining(","));
        members = IntStream.range(0, SIZE).mapToObj(this::startMember).toArray(JavaProcess[]::new);
    }

    /**
     * Starts the instances, and runs {@code -Dsynod.events} rounds, each of which has every kind of fault.
     *
     * @param progress returns once the application has processed records that were sent after the call.
     */
    void run(final Runnable progress) throws Exception
    {
        try (Admin admin = VerifiableTest.patientAdmin(servers))
        {
            Arrays.setAll(instances, this::startInstance);
            progress.run();
            for (int round = 0; round < ROUNDS; round++)
            {
                final int killed = describe(admin).coordinator().id();
                kill(members[killed], "member " + killed, progress);
                restart(killed, progress);
                final int paused = (describe(admin).coordinator().id() + round) % SIZE;
                freeze(paused, progress);

                final int id = round % INSTANCES;
                kill(instances[id], "instance " + id, progress);
                instances[id] = startInstance(id);
                KafkaCluster.await("the instance", () -> describe(admin).members().size() == INSTANCES);
                progress.run();
                pause(instances[1 - id], "instance " + (1 - id), progress);
            }
        }
    }

    private void restart(final int id, final Runnable progress) throws Exception
    {
        members[id] = startMember(id);
        KafkaCluster.await("the member", () -> hasRejoined(id));
        progress.run();
    }

    /** Pauses a member, but not its watchdog, which therefore kills it. */
    private void freeze(final int id, final Runnable progress) throws Exception
    {
        members[id].expectExit();
        assertTrue(JavaProcess.isDone("sh", "-c", "kill -STOP " + members[id].process().pid()));
        awaitTakeover(id);
        await("member " + id + " paused", progress);
        assertTrue(members[id].process().waitFor(EXIT_SECONDS, TimeUnit.SECONDS), "the watchdog has not killed it");
        restart(id, progress);
    }

    void stopInstances()
    {
        Stream.of(instances).forEach(JavaProcess::terminate);
        Stream.of(instances).forEach(instance -> instance.awaitEnd(EXIT_SECONDS));
    }

    void startInstanceWithoutState()
    {
        startInstance(INSTANCES);
    }

    void requireNoFailure()
    {
        processes.forEach(process -> assertFalse(process.hasDied(), process::toString));
    }

    private ConsumerGroupDescription describe(final Admin admin) throws Exception
    {
        return admin.describeConsumerGroups(List.of(group)).all().get().get(group);
    }

    /** Asks the member itself, because the others list it until its old lease expires. */
    private boolean hasRejoined(final int id) throws IOException
    {
        try (RawKafka raw = new RawKafka(ports[SIZE + id]))
        {
            return metadataFrom(raw).brokers().size() == SIZE;
        }
        catch (final ConnectException starting)
        {
            return false;
        }
    }

    private static MetadataResponseData metadataFrom(final RawKafka raw) throws IOException
    {
        return raw.call(new MetadataRequestData().setTopics(null), 12, MetadataResponseData.class);
    }

    /** The other gateways take over long before the watchdog acts. */
    private void awaitTakeover(final int paused) throws Exception
    {
        final long startNs = System.nanoTime();
        for (final int survivor : List.of((paused + 1) % SIZE, (paused + 2) % SIZE))
        {
            try (RawKafka raw = new RawKafka(ports[SIZE + survivor]))
            {
                KafkaCluster.await("the takeover", () -> namesOnlyOthers(raw, paused));
            }
        }
        final long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNs);
        assertTrue(seconds < TAKEOVER_SECONDS, "the takeover took " + seconds + " s");
    }

    private boolean namesOnlyOthers(final RawKafka raw, final int paused) throws IOException
    {
        final IntPredicate isOther = id -> id >= 0 && id != paused;
        final FindCoordinatorRequestData coordinator = new FindCoordinatorRequestData().setKey(group);
        final MetadataResponseData metadata = metadataFrom(raw);
        return metadata.brokers().find(paused) == null &&
            metadata.topics().stream().flatMap(topic -> topic.partitions().stream())
                .allMatch(partition -> isOther.test(partition.leaderId())) &&
            isOther.test(raw.call(coordinator, 3, FindCoordinatorResponseData.class).nodeId());
    }

    private static void kill(final JavaProcess process, final String name, final Runnable progress)
    {
        process.kill();
        process.awaitEnd(EXIT_SECONDS);
        await(name + " killed", progress);
    }

    private static void pause(final JavaProcess process, final String name, final Runnable progress)
    {
        process.pause();
        await(name + " paused", progress);
        process.resume();
        await(name + " resumed", progress);
    }

    private static void await(final String event, final Runnable progress)
    {
        final long startNs = System.nanoTime();
        progress.run();
        System.out.println(event + ": new records are processed after " +
            TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs) + " ms");
    }

    private JavaProcess startMember(final int id)
    {
        return start("member", SynodCommand.class, "node", "--id", "" + id, "--dir", directory + "/member" + id,
            "--members", IntStream.range(0, SIZE).mapToObj(each -> each + "=127.0.0.1:" + ports[each])
            .collect(Collectors.joining(",")), "--kafka", "127.0.0.1:" + ports[SIZE + id]);
    }

    private JavaProcess startInstance(final int id)
    {
        return start("instance", application, servers, directory + "/state" + id);
    }

    private JavaProcess start(final String name, final Class<?> main, final String... arguments)
    {
        final JavaProcess process = new JavaProcess(name, directory.resolve(name + "-" + processes.size() + ".log"));
        processes.add(process);
        // A killed instance leaves its copy of RocksDB's library in the temporary directory.
        final ProcessBuilder builder =
            JavaProcess.small(List.of("-Xmx256m", "-Djava.io.tmpdir=" + directory), main, arguments);
        builder.environment().put("SYNOD_WATCHDOG_SECONDS", WATCHDOG_SECONDS);
        process.start(builder);
        return process;
    }

    @Override
    public void close()
    {
        processes.forEach(JavaProcess::kill);
        processes.forEach(process -> process.awaitEnd(EXIT_SECONDS));
    }
}
