// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.synod;

import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.synod.Codec;
import io.synod.Start;
import io.synod.bench.system.Bus;
import io.synod.bench.system.ClusterSetup;
import io.synod.bench.system.EmbeddedContender;
import io.synod.node.SynodNode;

/** Uses Synod as the README does, with {@code append} and {@code listen}. It must also run on 1.1.0. */
public final class EmbeddedSynod implements EmbeddedContender
{
    public static final String NAME = "embedded";

    private static final long LEADER_POLL_MILLIS = 10;

    @Override
    public String name()
    {
        return NAME;
    }

    @Override
    public String settings(final ClusterSetup setup)
    {
        return options(setup).entrySet().stream().map(Object::toString).collect(Collectors.joining(", "));
    }

    private static Map<String, String> options(final ClusterSetup setup)
    {
        final Map<String, String> options = new TreeMap<>();
        options.put("durability", setup.isForced() ? "FLUSHED" : "WRITTEN");
        options.put("transport.loopbackMtuLength", Integer.toString(setup.mtuLength()));
        options.putAll(setup.options());
        options.keySet().removeIf(name -> name.startsWith("bench."));
        return options;
    }

    @Override
    public Bus join(final ClusterSetup setup, final int memberId, final Bus.Receiver receiver)
        throws InterruptedException
    {
        final String members = IntStream.range(0, setup.members()).mapToObj(id -> id + "=" + setup.address(id, 0))
            .collect(Collectors.joining(","));
        final var builder = SynodNode.builder(memberId, members, setup.directoryOf(memberId));
        options(setup).forEach(builder::option);
        final SynodNode node = builder.start();
        node.listen(Start.sequence(1), Codec.bytes(), message -> receiver.onMessage(message.value(), 0));
        while (node.leaderMemberId() < 0)
        {
            Thread.sleep(LEADER_POLL_MILLIS);
        }
        return new Node(node, memberId);
    }

    private record Node(SynodNode node, int memberId) implements Bus
    {
        @Override
        @SuppressWarnings("FutureReturnValueIgnored") // The benchmark fails unless every message is delivered.
        public void send(final byte[] message) throws InterruptedException
        {
            node.append(message, Codec.bytes());
        }

        @Override
        public boolean isLeader()
        {
            return node.leaderMemberId() == memberId;
        }

        @Override
        public void close()
        {
            node.close();
        }
    }
}
