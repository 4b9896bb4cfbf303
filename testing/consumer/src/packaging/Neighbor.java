// SPDX-License-Identifier: Apache-2.0
package neighbor;

import java.nio.file.Path;
import java.time.Duration;

import io.aeron.Aeron;
import io.aeron.AeronVersion;
import io.aeron.Publication;
import io.aeron.Subscription;
import io.aeron.driver.MediaDriver;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.Codec;
import io.synod.Listener;
import io.synod.Start;
import io.synod.node.SynodClient;
import io.synod.node.SynodNode;

/** Runs the application's own Aeron beside a client and member 0 of the cluster in {@code args[0]}. */
public final class Neighbor
{
    public static void main(final String[] args) throws Exception
    {
        System.setProperty("aeron.dir", "own-aeron");
        System.setProperty("aeron.dir.delete.on.shutdown", "true");
        System.setProperty("aeron.threading.mode", "SHARED");
        System.setProperty("aeron.term.buffer.length", "64k");
        try (MediaDriver driver = MediaDriver.launch(); Aeron aeron = Aeron.connect())
        {
            // This would stop any driver that reads it.
            System.setProperty("aeron.mtu.length", "unparsable");
            try (SynodNode member = SynodNode.builder(0, args[0], Path.of("data/0")).start();
                SynodClient client = SynodClient.builder(args[0]).connect())
            {
                final long first = member.append("member", Codec.utf8()).get();
                final long last = client.append("client", Codec.utf8()).get();
                final Listener listener = member.listen(Start.sequence(first), Codec.utf8(),
                    message -> System.out.println("synod: " + message.value()));
                listener.awaitHandled(last, Duration.ofMinutes(1));
                sendVersion(aeron);
            }
        }
    }

    private static void sendVersion(final Aeron aeron)
    {
        final IdleStrategy idle = new SleepingMillisIdleStrategy();
        final Subscription in = aeron.addSubscription("aeron:udp?endpoint=127.0.0.1:0", 1);
        while (in.tryResolveChannelEndpointPort() == null)
        {
            idle.idle();
        }
        final Publication out = aeron.addPublication(in.tryResolveChannelEndpointPort(), 1);
        final UnsafeBuffer message = new UnsafeBuffer(new byte[64]);
        message.putStringAscii(0, "aeron: " + AeronVersion.VERSION);
        while (out.offer(message) < 0)
        {
            idle.idle();
        }
        while (in.poll((buffer, offset, length, header) -> System.out.println(buffer.getStringAscii(offset)), 1) == 0)
        {
            idle.idle();
        }
    }
}
