// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.protocol.MemberSet;
import io.synod.transport.aeron.MemberAddress;
import io.synod.transport.aeron.MemberAddresses;
import io.synod.transport.aeron.Probe;
import io.synod.transport.client.AlarmKind;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A member replies to plain datagrams, also while it waits for the others. */
@Timeout(value = 1, threadMode = Timeout.ThreadMode.SEPARATE_THREAD, unit = TimeUnit.MINUTES)
@Tag("slow")
final class ProbeTest
{
    private static final int TIMEOUT_MS = 5000;

    @TempDir
    private Path directory;

    @Test
    void aMemberSaysWhoItIsAndWhatIsWrong() throws SocketException
    {
        final String members = TestCluster.membersOn(TestCluster.freePorts(2));
        final MemberAddress first = MemberAddresses.parse(members).address(0);
        final MemberAddress second = MemberAddresses.parse(members).address(1);
        assertEquals(Probe.Reach.REFUSED, Probe.ask(first, Probe.NOBODY, TIMEOUT_MS).reach());

        final NodeSetup config = Setups.of(0, members, directory.resolve("0"))
            .with(NodeOptions.SEGMENT_LENGTH, 4 << 20).with(NodeOptions.CLUSTER_NAME, "other")
            .with(NodeOptions.KEYS, "");
        try (SynodNode node = Nodes.start(config))
        {
            final Probe.Reply reply = Probe.ask(first, Probe.NOBODY, TIMEOUT_MS).reply();
            assertEquals(new Probe.Reply(0, "other", MemberSet.of(1), null), reply);
            assertEquals(MemberSet.of(1), node.membersNotMet());

            // What member 1 sends arrives, and it replies to nothing.
            try (DatagramSocket silent = new DatagramSocket(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), second.port())))
            {
                TestCluster.await("one direction", () ->
                {
                    final Probe.Reply later = Probe.ask(first, 1, TIMEOUT_MS).reply();
                    return later != null && later.alarm() != null && later.alarm().kind() == AlarmKind.LINK_ONE_WAY;
                });
                assertTrue(silent.isBound());
            }
        }
    }
}
