// SPDX-License-Identifier: Apache-2.0
package io.synod.bench;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

import io.synod.testkit.LoopbackPorts;
import io.synod.transport.aeron.FrameHandler;
import io.synod.transport.aeron.ListenAddress;
import io.synod.transport.aeron.MemberAddresses;
import io.synod.transport.aeron.PeerChannels;
import io.synod.transport.aeron.TransportConfig;
import io.synod.transport.aeron.TransportDriver;
import io.synod.transport.client.LinkStatus;
import io.synod.transport.keys.KeyFile;
import io.synod.transport.keys.Keys;

/**
 * Measures the cost of moving a KiB from one member to another over loopback at an Ethernet MTU, with and without UDP
 * offload (passing a burst of datagrams to or from the kernel as one buffer). One thread runs both members, so the time
 * is the CPU time of the send and receive paths together. Loopback favors offload at both ends ({@code BOTH}), because
 * the kernel delivers a burst to the receiver without ever splitting it into datagrams.
 */
@Warmup(iterations = 5, time = 1)
public class TransportBenchmark extends AverageTimeBenchmark
{
    private static final String OFFLOAD_PROPERTY = "synod.udpOffload";
    private static final int MTU_LENGTH = 1408;
    private static final int KIB_PER_TRANSFER = 128;
    private static final int FRAME_LENGTH = 16 << 10;
    private static final int HEAD_LENGTH = 64;
    private static final int FRAGMENT_LIMIT = 256;
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(30);

    public enum Offload
    {
        NONE, SENDER, RECEIVER, BOTH
    }

    @Param
    Offload offload;

    @Param({"false", "true"})
    boolean hasCredentials;

    private final UnsafeBuffer frame = new UnsafeBuffer(ByteBuffer.allocateDirect(FRAME_LENGTH));
    private final FrameHandler handler = (buffer, offset, length) -> this.receivedBytes += length;
    private BenchDirectory directory;
    private Endpoint sender;
    private Endpoint receiver;
    private long sentBytes;
    private long receivedBytes;

    /** One member's driver and channels. */
    private record Endpoint(TransportDriver driver, PeerChannels peers) implements AutoCloseable
    {
        static Endpoint open(
            final TransportConfig config, final MemberAddresses members, final int memberId, final boolean hasOffload)
        {
            System.setProperty(OFFLOAD_PROPERTY, Boolean.toString(hasOffload));
            try
            {
                final TransportDriver driver = TransportDriver.launch(config, Throwable::printStackTrace);
                final ListenAddress own = ListenAddress.of(members.address(memberId), "");
                return new Endpoint(driver, new PeerChannels(driver, config, members, own));
            }
            finally
            {
                System.clearProperty(OFFLOAD_PROPERTY);
            }
        }

        void doWork(final FrameHandler handler)
        {
            driver.doWork();
            peers.poll(handler, FRAGMENT_LIMIT);
        }

        @Override
        public void close()
        {
            CloseHelper.closeAll(peers, driver);
        }
    }

    /** Connects two members, and fails if the sender does not use offload as asked. */
    @Setup
    public void connect() throws IOException
    {
        directory = new BenchDirectory();
        final Path keys = directory.path().resolve("cluster.keys");
        KeyFile.write(keys, Keys.create());
        final TransportConfig config = TransportConfig.defaults()
            .withLoopbackMtuLength(MTU_LENGTH).withKeys(hasCredentials ? keys.toString() : "");
        final int[] ports = LoopbackPorts.find(2);
        final MemberAddresses members = MemberAddresses.parse("0=127.0.0.1:" + ports[0] + ",1=127.0.0.1:" + ports[1]);
        final boolean senderOffloads = offload == Offload.SENDER || offload == Offload.BOTH;
        sender = Endpoint.open(config, members, 0, senderOffloads);
        receiver = Endpoint.open(config, members, 1, offload == Offload.RECEIVER || offload == Offload.BOTH);

        final long deadlineNs = System.nanoTime() + TIMEOUT_NS;
        while (receivedBytes == 0 || sender.peers.links().isEmpty())
        {
            transfer();
            check(deadlineNs);
        }
        if (senderOffloads == (sender.peers.links().get(0).offloadedBytes() == LinkStatus.NO_OFFLOAD))
        {
            throw new IllegalStateException("offload=" + offload + " is not available here; use -p offload=NONE");
        }
    }

    @TearDown
    public void close()
    {
        CloseHelper.closeAll(sender, receiver);
        directory.delete();
    }

    /** Sends and receives 128 KiB in frames of 16 KiB. The score is per KiB. */
    @Benchmark
    @OperationsPerInvocation(KIB_PER_TRANSFER)
    public long transfer()
    {
        final long limit = sentBytes + (KIB_PER_TRANSFER << 10);
        final long deadlineNs = System.nanoTime() + TIMEOUT_NS;
        while (receivedBytes < limit)
        {
            while (sentBytes < limit &&
                sender.peers.offer(1, frame, HEAD_LENGTH, frame, HEAD_LENGTH, FRAME_LENGTH - HEAD_LENGTH))
            {
                sentBytes += FRAME_LENGTH;
            }
            sender.doWork(handler);
            receiver.doWork(handler);
            check(deadlineNs);
        }
        return receivedBytes;
    }

    private void check(final long deadlineNs)
    {
        if (System.nanoTime() - deadlineNs > 0)
        {
            throw new IllegalStateException("only " + receivedBytes + " of " + sentBytes + " bytes arrived in time");
        }
    }
}
