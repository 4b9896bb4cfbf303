// SPDX-License-Identifier: Apache-2.0
package io.synod.transport;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import io.synod.port.HistoryInbox;
import io.synod.protocol.Ballot;
import io.synod.protocol.Votes;

import static org.junit.jupiter.api.Assertions.assertEquals;

final class HistoryChannelTest implements HistoryInbox
{
    private static final int TO = Frames.RECEIVER;
    private static final long OWN = Ballot.pack(3, Frames.SENDER);
    private static final long OTHER = Ballot.pack(2, TO);
    private static final Votes.Bound VOTES = new Votes.Bound(OWN, OTHER, 9);

    private enum Golden
    {
        HISTORY_QUERY, HISTORY_REPORT, OWN_VOTE, DIVERGED
    }

    private final List<Object> arrived = new ArrayList<>();
    private final HistoryChannel receiver = new HistoryChannel(Frames.identity(TO), null);

    @Override
    public void onHistoryQuery(final int from, final long nonce, final long decidedThrough)
    {
        arrived.add(List.of(from, nonce, decidedThrough));
    }

    @Override
    public void onHistoryReport(
        final int from, final long nonce, final Votes.Bound votes, final long slot, final long originBallot,
        final int checksum)
    {
        arrived.add(List.of(from, nonce, votes, slot, originBallot, checksum));
    }

    @Override
    public void onDiverged(final int from, final long slot)
    {
        arrived.add(List.of(from, slot));
    }

    @Override
    public void onOwnVote(final int from, final long ballot, final long acceptedThrough)
    {
        arrived.add(List.of(from, ballot, acceptedThrough));
    }

    @Test
    void theMessagesArriveUnchangedInPinnedBytes() throws IOException
    {
        GoldenFile.check(Golden.HISTORY_QUERY, deliver(out -> out.sendHistoryQuery(TO, -1, 7)));
        GoldenFile.check(Golden.HISTORY_REPORT, deliver(out -> out.sendHistoryReport(TO, -1, VOTES, 5, OTHER, -2)));
        GoldenFile.check(Golden.OWN_VOTE, deliver(out -> out.sendOwnVote(TO, OWN, 8)));
        GoldenFile.check(Golden.DIVERGED, deliver(out -> out.sendDiverged(TO, 6)));

        assertEquals(List.of(List.of(Frames.SENDER, -1L, 7L), List.of(Frames.SENDER, -1L, VOTES, 5L, OTHER, -2),
            List.of(Frames.SENDER, OWN, 8L), List.of(Frames.SENDER, 6L)), arrived);
    }

    @Test
    void fieldsOutOfRangeAreRefused()
    {
        deliver(out -> out.sendHistoryQuery(TO, 1, -1));
        deliver(out -> out.sendHistoryReport(TO, 1, VOTES, -1, OTHER, 0));
        deliver(out -> out.sendHistoryReport(TO, 1, new Votes.Bound(-1, OTHER, 9), 5, OTHER, 0));
        deliver(out -> out.sendDiverged(TO, 0));
        deliver(out -> out.sendOwnVote(TO, OWN, -1));
        deliver(out -> out.sendOwnVote(TO, OTHER, 8));

        assertEquals(List.of(), arrived);
        assertEquals(List.of(4L, 1L, 1L), List.of(receiver.count(FrameError.SLOT), receiver.count(FrameError.BALLOT),
            receiver.count(FrameError.BALLOT_OWNER)));
    }

    private byte[] deliver(final Consumer<HistoryChannel> send)
    {
        final byte[][] sent = new byte[1][];
        send.accept(new HistoryChannel(Frames.identity(Frames.SENDER), NodeMessage.into(sent)));
        receiver.onFrame(new UnsafeBuffer(sent[0]), 0, sent[0].length, this);
        return sent[0];
    }
}
