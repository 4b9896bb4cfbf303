// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.util.HashMap;
import java.util.Map;

import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.synod.Start;
import io.synod.Subscription;
import io.synod.SynodException;
import io.synod.codecs.client.ClientHeaderDecoder;
import io.synod.codecs.client.ClientHeaderEncoder;
import io.synod.codecs.client.ConnectDecoder;
import io.synod.failure.Reason;
import io.synod.node.SynodClient;
import io.synod.protocol.Ballot;
import io.synod.transport.FrameChecksum;
import io.synod.transport.aeron.ClientIngress;
import io.synod.transport.aeron.ListenAddress;
import io.synod.transport.aeron.MemberAddresses;
import io.synod.transport.aeron.PeerChannels;
import io.synod.transport.aeron.ResponseStream;
import io.synod.transport.aeron.TransportConfig;
import io.synod.transport.aeron.TransportDriver;
import io.synod.transport.client.ClientIdentity;
import io.synod.transport.client.ClientVersions;
import io.synod.transport.client.MemberState;
import io.synod.transport.client.ReplyEncoder;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Readers fail with the cause if the cluster's release is too old. This test plays its only member. */
final class OutdatedMembersTest
{
    private static final String CAUSE = "a release before " + ClientVersions.OLDEST_RELEASE;

    private final String members = Processes.addresses(1).get(0);
    private final AgentRunner member =
        new AgentRunner(new SleepingMillisIdleStrategy(1), Assertions::fail, null, new OutdatedMember(members));

    @BeforeEach
    void start()
    {
        AgentRunner.startOnThread(member);
    }

    @AfterEach
    void stop()
    {
        member.close();
    }

    @Test
    void aSubscriptionFails()
    {
        try (SynodClient client = SynodClient.builder(members).connect();
            Subscription subscription =
                client.subscribe(Start.sequence(1), (sequence, timeNs, sessionId, buffer, offset, length) -> {}))
        {
            final SynodException failure = assertThrows(
                SynodException.class, () -> Processes.await("the poll throws", () -> subscription.poll(1) > 0));

            assertEquals(Reason.UNSUPPORTED, failure.reason());
            assertTrue(failure.getMessage().contains(CAUSE), failure.getMessage());
        }
    }

    @Test
    void tailNamesTheMember()
    {
        final Processes.Run run = Processes.synod("tail", "--members", members, "--timeout", "30s");

        assertNotEquals(0, run.exitCode());
        assertTrue(run.err().replaceAll("\\s+", " ").contains("member 0 runs " + CAUSE), run.err());
    }

    /** Responds to each Connect with a leader's state, in a version below the oldest. */
    private static final class OutdatedMember implements Agent
    {
        private static final int BLOCK = ClientHeaderDecoder.ENCODED_LENGTH;

        private final TransportConfig config = TransportConfig.defaults();
        private final TransportDriver driver = TransportDriver.launch(config, Assertions::fail);
        private final Map<String, ResponseStream> streams = new HashMap<>();
        private final PeerChannels peers;
        private final ClientIngress ingress;

        private OutdatedMember(final String members)
        {
            final MemberAddresses addresses = MemberAddresses.parse(members);
            final ListenAddress own = ListenAddress.of(addresses.address(0), "");
            peers = new PeerChannels(driver, config, addresses, own);
            ingress = new ClientIngress(driver, config, addresses, own, peers);
        }

        @Override
        public int doWork()
        {
            return driver.doWork() + ingress.poll(this::onFrame, 10);
        }

        private boolean onFrame(final DirectBuffer buffer, final int offset, final int length)
        {
            final ClientHeaderDecoder header = new ClientHeaderDecoder().wrap(buffer, offset);
            if (header.templateId() == ConnectDecoder.TEMPLATE_ID)
            {
                final ConnectDecoder connect =
                    new ConnectDecoder().wrap(buffer, offset + BLOCK, header.blockLength(), header.version());
                final int streamId = connect.answersStreamId();
                final String channel = buffer.getStringAscii(connect.limit());
                final ResponseStream stream = streams.computeIfAbsent(streamId + " " + channel,
                    key -> ingress.openResponse(channel, streamId, config.answersTermLength()));
                new ReplyEncoder(new ClientIdentity(header.clusterId(), header.groupId()), 0, header.connectionId(),
                    (head, headLength, body, at, bodyLength) ->
                    stream.offer(withOldVersion(head, headLength), headLength, body, at, bodyLength), 1024)
                    .sendMemberState(new MemberState().leader(Ballot.pack(1, 0), true).limits(1L << 33, 64, 100)
                        .log(1, 0, false));
            }
            return true;
        }

        private static DirectBuffer withOldVersion(final DirectBuffer head, final int length)
        {
            final UnsafeBuffer frame = new UnsafeBuffer(new byte[length]);
            frame.putBytes(0, head, 0, length);
            new ClientHeaderEncoder().wrap(frame, 0).version(ClientVersions.OLDEST - 1)
                .frameChecksum(Integer.toUnsignedLong(new FrameChecksum().compute(frame, 0, length, length, length)));
            return frame;
        }

        @Override
        public void onClose()
        {
            CloseHelper.closeAll(ingress, peers, driver);
        }

        @Override
        public String roleName()
        {
            return "outdated-member";
        }
    }
}
