// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.codecs.peer.FrameHeaderDecoder;
import io.synod.codecs.peer.FrameHeaderEncoder;
import io.synod.member.membership.MembersFile;
import io.synod.member.peers.FeatureLevel;
import io.synod.testkit.ReleasedData;
import io.synod.transport.FrameChecksum;
import io.synod.transport.HelloWriter;
import io.synod.transport.MemberIdentity;
import io.synod.transport.aeron.ListenAddress;
import io.synod.transport.aeron.MemberAddresses;
import io.synod.transport.aeron.PeerChannels;
import io.synod.transport.aeron.TransportConfig;
import io.synod.transport.aeron.TransportDriver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Members start with old directories, and this test plays a peer that is too old for them. */
@Tag("releases")
@Tag("slow")
@Tag("once")
final class ReleasedPeerTest
{
    private static final int OLD = 1;
    private static final String ADVICE = "member 1 runs a release before 1.1.0: upgrade every member to 1.1.0 first, " +
        "or stop all members and start them with 2.0.0";

    @TempDir
    private Path directory;
    private final String members = String.join(",", Processes.addresses(3));
    private Processes processes;

    @BeforeEach
    void unpack() throws IOException
    {
        ReleasedData.unpack("cluster-1.1.0.zip", directory);
        for (int id = 0; id < 3; id++)
        {
            // The directories then record no feature level.
            Files.delete(directory.resolve(id + "/node"));
        }
        processes = new Processes(directory);
    }

    @AfterEach
    void close()
    {
        processes.close();
    }

    @Test
    void theFirstUpgradedMemberStopsAndNamesTheWay()
    {
        final Process member = start(0);

        playOldPeerUntil(() -> !member.isAlive());

        assertNotEquals(0, member.exitValue());
        assertTrue(processes.log("member0").contains(ADVICE), processes.log("member0"));
    }

    @Test
    void anUpgradedMajorityKeepsRunningAndNamesTheWay() throws IOException
    {
        final String line = Files.writeString(directory.resolve("line"), "pears\n").toString();
        start(0);
        start(2);
        Processes.awaitResult(run -> run.exitCode() == 0, "append", "--file", line, "--members", members);

        playOldPeerUntil(() -> processes.log("member0").contains(ADVICE) &&
            Processes.synod("doctor", "--members", members).out().replaceAll("\\s+", " ").contains(ADVICE));

        assertEquals(0, Processes.synod("append", "--file", line, "--members", members).exitCode());
    }

    private Process start(final int id)
    {
        final List<String> command = new ArrayList<>(List.of("node", "--id", Integer.toString(id), "--members", members,
            "--dir", directory.resolve(Integer.toString(id)).toString()));
        ReleasedData.MAIN_LOG_OPTIONS.forEach((name, value) -> command.addAll(List.of("--set", name + "=" + value)));
        return processes.start("member" + id, null, command.toArray(String[]::new));
    }

    /** Sends hellos to member 0, once a frame from a member has shown the cluster's id. */
    private void playOldPeerUntil(final BooleanSupplier isDone)
    {
        final long[] digests = new MembersFile(directory.resolve("0")).read();
        final MemberAddresses addresses = MemberAddresses.parse(members);
        final TransportConfig config = TransportConfig.defaults();
        final AtomicLong clusterId = new AtomicLong();
        try (TransportDriver driver = TransportDriver.launch(config, Assertions::fail);
            PeerChannels peers =
                new PeerChannels(driver, config, addresses, ListenAddress.of(addresses.address(OLD), "")))
        {
            Processes.await("the old peer is refused", () ->
            {
                if (clusterId.get() != 0)
                {
                    new HelloWriter(new MemberIdentity(clusterId.get(), 0, OLD), digests[OLD],
                        (to, head, length, body, offset, bodyLength) ->
                        peers.offer(to, withOldVersion(head, length), length, body, offset, bodyLength))
                        .sendHello(0, false, 0, digests);
                }
                for (int i = 0; i < 1000; i++)
                {
                    driver.doWork();
                    peers.poll((buffer, offset, length) ->
                        clusterId.set(new FrameHeaderDecoder().wrap(buffer, offset).clusterId()), 10);
                }
                return isDone.getAsBoolean();
            });
        }
    }

    private static DirectBuffer withOldVersion(final DirectBuffer head, final int length)
    {
        final UnsafeBuffer frame = new UnsafeBuffer(new byte[length]);
        frame.putBytes(0, head, 0, length);
        new FrameHeaderEncoder().wrap(frame, 0).version(FeatureLevel.PREVIOUS - 1)
            .frameChecksum(Integer.toUnsignedLong(new FrameChecksum().compute(frame, 0, length, length, length)));
        return frame;
    }
}
