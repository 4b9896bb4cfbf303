// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.LogOptions;
import io.synod.testkit.Steady;
import io.synod.transport.keys.Party;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** A client with credentials continues when its machine gets another address, or wakes from sleep. */
@Tag("slow")
@Tag("once")
final class LaptopTest
{
    private static final Party APP = Credentials.party("app", "append,read", "").withLogs(Party.ALL_LOGS);

    @TempDir
    private Path directory;
    private SynodNode node;
    private Namespaces network;

    private void createNetwork()
    {
        final String obstacle = Namespaces.obstacle();
        assumeTrue(obstacle.isEmpty(), obstacle);
        network = Namespaces.make(1);
    }

    private ClientConfig start(final String host, final String sessionTimeout) throws Exception
    {
        final Credentials credentials = new Credentials(directory);
        final String members = "0=" + host + ":" + TestCluster.freePorts(1)[0];
        node = Steady.of(SynodNode.builder(0, members, directory.resolve("member"))::option).open()
            .option("durability", "WRITTEN").option("segmentLength", "4m").option("namedLogs", "true")
            .option("sessionTimeout", sessionTimeout).option("keys", credentials.clusterFile.toString()).start();
        Bus.get(node.logs().create(Laptop.LOG, LogOptions.defaults().withReplicas(1)));

        return credentials.config(members, APP);
    }

    @AfterEach
    void stop()
    {
        // In this order, or the member's datagrams would take the machine's default route.
        CloseHelper.closeAll(node, network);
    }

    /** The second client names its address, as the {@code synod} command does. */
    @Test
    void continuesAtANewAddress() throws Exception
    {
        createNetwork();
        final ClientConfig config = start(network.hostAddress(), "60s");
        try (Laptop automatic = new Laptop(network.prefix(0), "a", config);
            Laptop explicit = new Laptop(network.prefix(0), "b", config.withResponseHost(network.address(0))))
        {
            append(() -> {}, automatic, explicit);
            network.removeAddress(0);
            append(() -> network.addAddress(0, 100), automatic, explicit);

            network.removeAddress(0);
            append(() ->
            {
                pass(Duration.ofSeconds(2));
                network.addAddress(0, 101);
            }, automatic, explicit);
        }
        assertEquals(7, Bus.get(node.append(new byte[1])), "each command is stored once");
        assertEquals(7, Bus.get(node.log(Laptop.LOG).append(new byte[1])));
    }

    /** The first client returns to its address after all of Aeron's timeouts. The second starts without a network. */
    @Test
    @Tag("release")
    void continuesAfterALongTimeOffline() throws Exception
    {
        createNetwork();
        final ClientConfig config = start(network.hostAddress(), "10s");
        try (Laptop early = new Laptop(network.prefix(0), "a", config))
        {
            append(() -> {}, early);
            network.removeAddress(0);
            pass(Duration.ofSeconds(20));
            try (Laptop late = new Laptop(network.prefix(0), "b", config))
            {
                pass(Duration.ofSeconds(5));
                append(() -> network.addAddress(0, 10), early, late);
            }
        }
    }

    private static void append(final Runnable meanwhile, final Laptop... laptops) throws IOException
    {
        for (final Laptop laptop : laptops)
        {
            laptop.begin("append");
        }
        meanwhile.run();
        for (final Laptop laptop : laptops)
        {
            laptop.expect("done");
        }
    }

    private static void pass(final Duration time)
    {
        new CompletableFuture<>().completeOnTimeout(null, time.toMillis(), TimeUnit.MILLISECONDS).join();
    }

    @Test
    void continuesAfterASleepThatEndsItsSessions() throws Exception
    {
        suspendFor(Duration.ofSeconds(5), start("127.0.0.1", "3s"));
    }

    /** The member forgets a silent client's streams after 10 s, and its encryption session after a minute. */
    @Test
    @Tag("release")
    void continuesAfterTheMemberHasForgottenIt() throws Exception
    {
        suspendFor(Duration.ofSeconds(80), start("127.0.0.1", "10s"));
    }

    /** The clients see a night pass, and the member sees the given time pass. They append as soon as they wake. */
    private void suspendFor(final Duration time, final ClientConfig config) throws Exception
    {
        try (Laptop jumping = new Laptop(List.of(), "a", config); Laptop standing = new Laptop(List.of(), "b", config))
        {
            append(() -> {}, jumping, standing);
            jumping.begin("suspend and jump");
            standing.begin("suspend and stand");
            jumping.expect("asleep");
            standing.expect("asleep");
            assertEquals(3, Bus.get(node.append(new byte[1])));
            assertEquals(3, Bus.get(node.log(Laptop.LOG).append(new byte[1])));
            pass(time);

            jumping.wake();
            standing.wake();
            jumping.expect("done");
            standing.expect("done");
            assertEquals(6, Bus.get(node.append(new byte[1])), "each command is stored once");
        }
    }
}
