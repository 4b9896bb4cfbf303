// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.UnaryOperator;

import org.agrona.CloseHelper;
import org.apache.kafka.common.protocol.ApiKeys;

import io.synod.SynodException;
import io.synod.connections.ConnectionThreads;
import io.synod.failure.Reason;
import io.synod.node.SynodNode;
import io.synod.protocol.ConfigException;
import io.synod.support.FileTrees;

/**
 * A broker for tests: one member and its gateway in this JVM, on free loopback ports and in a temporary directory.
 * <pre>{@code
 * try (EmbeddedKafka kafka = EmbeddedKafka.start())
 * {
 *     properties.put("bootstrap.servers", kafka.bootstrapServers());
 * }
 * }</pre>
 * Like every member, it needs the JVM flag {@code --add-opens java.base/jdk.internal.misc=ALL-UNNAMED}.
 */
public final class EmbeddedKafka implements AutoCloseable
{
    @SuppressWarnings("AddressSelection") // A literal, so that clients and the member agree on IPv4.
    private static final InetSocketAddress ANY_PORT = new InetSocketAddress("127.0.0.1", 0);
    private static final long START_SECONDS = 60;
    private static final int PORT_ATTEMPTS = 3;

    private Path directory;
    private SynodNode node;
    private KafkaGateway gateway;

    private EmbeddedKafka()
    {
    }

    /** Starts a broker with the default options, and waits until it is ready. */
    public static EmbeddedKafka start()
    {
        return start(UnaryOperator.identity());
    }

    /**
     * Starts a broker, and waits until it is ready.
     *
     * @param options changes the default options, as in {@code config -> config.withDefaultPartitions(4)}.
     * @throws UncheckedIOException if the directory cannot be created or a port cannot be bound.
     * @throws SynodException       if the broker is not ready within a minute, or this thread is interrupted.
     */
    public static EmbeddedKafka start(final UnaryOperator<KafkaGatewayConfig> options)
    {
        final KafkaGatewayConfig config = options.apply(KafkaGatewayConfig.at(ANY_PORT));
        final EmbeddedKafka kafka = new EmbeddedKafka();
        // Load Kafka's and Netty's classes in the background, which takes about as long as starting the member. A
        // failure can be ignored here, because it recurs when the gateway starts.
        final Future<?> unused =
            CompletableFuture.supplyAsync(() -> List.of(ApiKeys.values().length, ConnectionThreads.channelType()));
        boolean isReady = false;
        try
        {
            kafka.directory = Files.createTempDirectory("synod-kafka-");
            kafka.node = startNode(kafka.directory);
            kafka.gateway = KafkaGateway.start(kafka.node, config);
            kafka.gateway.ready().get(START_SECONDS, TimeUnit.SECONDS);
            isReady = true;
            return kafka;
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException("the embedded broker cannot start: " + ex.getMessage(), ex);
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
            throw new SynodException(Reason.INTERRUPTED, "interrupted while the embedded broker was starting", ex);
        }
        catch (final ExecutionException | TimeoutException ex)
        {
            throw new SynodException(Reason.TIMED_OUT, "the embedded broker is not ready after " + START_SECONDS +
                " s: see the log of 'io.synod' for the cause", ex);
        }
        finally
        {
            if (!isReady)
            {
                kafka.close();
            }
        }
    }

    /** Starts the member on a free port, and retries if another process binds that port first. */
    private static SynodNode startNode(final Path directory) throws IOException
    {
        for (int attempt = 1; ; attempt++)
        {
            try
            {
                final String members = "0=" + ANY_PORT.getHostString() + ":" + freePort();
                return SynodNode.builder(0, members, directory.resolve("member-" + attempt)).namedLogs().start();
            }
            catch (final ConfigException ex)
            {
                if (attempt == PORT_ATTEMPTS)
                {
                    throw ex;
                }
            }
        }
    }

    private static int freePort() throws SocketException
    {
        try (DatagramSocket socket = new DatagramSocket(ANY_PORT))
        {
            return socket.getLocalPort();
        }
    }

    /** Returns the value for a client's {@code bootstrap.servers}. */
    public String bootstrapServers()
    {
        return gateway.bootstrapServers();
    }

    /** Returns the member, through which native clients use the same topics: {@code Topics.on(node().logs())}. */
    public SynodNode node()
    {
        return node;
    }

    /** Stops the broker and deletes its data. */
    @Override
    public void close()
    {
        try
        {
            CloseHelper.closeAll(gateway, node);
        }
        finally
        {
            if (directory != null)
            {
                FileTrees.tryDelete(directory);
            }
        }
    }
}
