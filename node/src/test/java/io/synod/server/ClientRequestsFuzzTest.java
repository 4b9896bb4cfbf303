// SPDX-License-Identifier: Apache-2.0
package io.synod.server;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import io.synod.feed.Selection;
import io.synod.feed.TimeSearch;
import io.synod.fuzz.FuzzTarget;
import io.synod.fuzz.Messages;
import io.synod.protocol.AppendRequest;
import io.synod.quorum.Membership;
import io.synod.replica.ReplicaConfig;
import io.synod.role.Limits;
import io.synod.session.LogStateCheck;
import io.synod.session.SavedPositions;
import io.synod.testkit.DirectCluster;
import io.synod.transport.FrameChecksum;
import io.synod.transport.MachineStep;
import io.synod.transport.client.AckMode;
import io.synod.transport.client.AnswerLimits;
import io.synod.transport.client.BackupKind;
import io.synod.transport.client.ClientIdentity;
import io.synod.transport.client.MemberChange;
import io.synod.transport.client.MemberOrder;
import io.synod.transport.client.ReplyEncoder;
import io.synod.transport.client.RequestAdapter;
import io.synod.transport.client.RequestEncoder;
import io.synod.transport.client.SkipRequest;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Fuzzes sequences of client frames against a member that leads alone. An exception in the service or the replica would
 * stop the member, so no sequence may cause one. The frames' lengths and checksums are repaired.
 */
class ClientRequestsFuzzTest extends FuzzTarget
{
    private static final long STEP_NS = 50_000_000L;
    private static final ClientIdentity IDENTITY = new ClientIdentity(1, 0);
    private static final ReplicaConfig REPLICA = ReplicaConfig.defaults(0, Membership.ofVoters(1))
        .withLimits(new Limits(4, 1024, 256, 64, 2, 4, 4, 4));
    private static final DeskConfig DESK = new DeskConfig(1, 8 * STEP_NS, 2, 64, 4);
    private static final DirectBuffer COMMAND = new UnsafeBuffer(new byte[8]);
    /** The slot that opens the first session. */
    private static final long SESSION = 2;
    /** The tags 0 to 2 are the number of steps after a frame. This one lets sessions expire. */
    private static final int LONG_PAUSE = 3;
    private static final int TAGS = 4;
    private static final int CHECKED_LENGTH = 16;

    private DirectCluster cluster;

    @Override
    protected List<byte[]> seeds()
    {
        return List.of(
            script(client -> client.sendAppend(AppendRequest.of(SESSION, 2, new byte[8]))),
            script(client -> client.sendAppend(
                AppendRequest.of(SESSION, 2, AppendRequest.PLAIN, new UnsafeBuffer(new byte[8])))),
            script(client -> client.sendKeepAlive(SESSION, 1, AckMode.DIRECT)),
            script(client -> client.sendAskAnswers(SESSION, 1)),
            script(client -> client.sendCloseSession(SESSION)),
            script(client -> client.sendSubscribe(1, 1)),
            script(client -> client.sendUnsubscribe(1)),
            script(client -> client.sendCredit(1, 1 << 20)),
            script(client -> client.sendAskStatus(1)),
            script(client -> client.sendTakeSnapshot(1)),
            script(client -> client.sendActivateVersions(1)),
            script(client -> client.sendSkip(1, new SkipRequest(0, new MachineStep(false, 1, 1, 1), true))),
            script(client -> client.sendSaveStart(4, "billing", 50, 0)),
            script(client -> client.sendAskBackup(BackupKind.COPY, 1, 1, 1 << 20)),
            script(client -> client.sendSavePosition(3, "billing", 0)),
            script(client -> client.sendAskStart(4, -1, "billing")),
            script(client -> client.sendAskStart(5, 1_000, "")),
            script(client -> client.sendAssignSubscription(3, "billing", "accounts")),
            script(client -> client.sendAskPosition(3, "")),
            script(client -> client.sendAskMachine(3, -1, COMMAND, 0, 8)),
            script(client -> client.sendChangeMember(3, new MemberOrder(MemberChange.PRIORITY, 0, 1))),
            script(RequestEncoder::sendDisconnect));
    }

    /** One client appends and saves a position. Then it and another client each send the last request. */
    private static byte[] script(final Consumer<RequestEncoder> last)
    {
        final List<byte[]> frames = new ArrayList<>();
        final RequestEncoder client = encoder(1, frames);
        final RequestEncoder other = encoder(2, frames);
        client.sendConnect(11, 12, "aeron:ipc");
        client.sendOpenSession(1);
        client.sendAppend(AppendRequest.of(SESSION, 1, new byte[8]));
        client.sendSavePosition(2, "billing", 2);
        last.accept(client);
        other.sendConnect(13, 14, "aeron:ipc");
        last.accept(other);
        return Messages.join(frames);
    }

    private static RequestEncoder encoder(final long connectionId, final List<byte[]> frames)
    {
        return new RequestEncoder(IDENTITY, 0, connectionId, (head, headLength, body, bodyOffset, bodyLength) ->
        {
            final byte[] frame = new byte[headLength + bodyLength];
            head.getBytes(0, frame, 0, headLength);
            body.getBytes(bodyOffset, frame, headLength, bodyLength);
            return frames.add(Messages.tagged(1, frame));
        });
    }

    @Test
    void theSeedsReachTheLog()
    {
        assertTrue(accepts(seeds().get(0)));

        assertEquals(3, cluster.replica(0).sessions().expectedRequestId(SESSION));
    }

    @Override
    protected boolean accepts(final byte[] input)
    {
        cluster = new DirectCluster(List.of(REPLICA));
        final Wires wires =
            new Wires(id -> new ReplyEncoder(IDENTITY, 0, id, (head, headLength, body, offset, length) -> true,
                AnswerLimits.MAX_PART_LENGTH));
        final ClientService service = new ClientService(cluster.replica(0), DESK, wires, new NoFeeds(), status -> {});
        final RequestAdapter requests = new RequestAdapter(IDENTITY, 0, service);
        while (cluster.leader() != 0)
        {
            pass(service, 1);
        }
        pass(service, 1);

        for (final byte[] tagged : Messages.split(input))
        {
            final DirectBuffer frame = sealed(Messages.untagged(tagged));
            final int tag = Messages.tagOf(tagged, TAGS);
            // A frame for which there is no room stays in its stream, and is offered again.
            for (int attempt = 0; attempt < 3 && !requests.onFrame(frame, 0, frame.capacity()); attempt++)
            {
                pass(service, 1);
            }
            pass(service, tag == LONG_PAUSE ? 10 : tag);
        }

        assertEquals(0, cluster.leader());
        final SavedPositions positions = cluster.replica(0).positions();
        assertTrue(LogStateCheck.arePositions(positions.copy()), "a snapshot of this state would be rejected");
        return requests.refused() == 0;
    }

    private void pass(final ClientService service, final int steps)
    {
        for (int i = 0; i < steps; i++)
        {
            cluster.stalled(STEP_NS);
            for (int round = 0; round < 3; round++)
            {
                cluster.step();
                service.work(cluster.nowNs());
            }
        }
    }

    private static DirectBuffer sealed(final byte[] frame)
    {
        final DirectBuffer buffer = new UnsafeBuffer(frame);
        if (frame.length >= CHECKED_LENGTH)
        {
            ByteBuffer.wrap(frame).order(ByteOrder.LITTLE_ENDIAN).putInt(8, frame.length)
                .putInt(12, new FrameChecksum().compute(buffer, 0, frame.length, frame.length, frame.length));
        }
        return buffer;
    }

    private static final class NoFeeds implements Feeds
    {
        @Override
        public void subscribe(
            final long connectionId, final long subscriptionId, final long fromSequence, final Selection selection)
        {
            assertTrue(fromSequence >= 0);
        }

        @Override
        public void search(final TimeSearch search)
        {
            search.run((slot, into) -> false, 0);
        }

        @Override
        public void unsubscribe(final long connectionId, final long subscriptionId)
        {
            assertTrue(connectionId != 0);
        }

        @Override
        public void backUp(
            final long connectionId, final BackupKind kind, final long backupId, final long leastSlot,
            final long rate)
        {
            assertTrue(leastSlot >= 0 && rate >= 0);
        }
    }
}
