// SPDX-License-Identifier: Apache-2.0
package io.synod.transport;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import io.synod.protocol.Ballot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

final class VersionChannelTest implements VersionInbox
{
    private static final Poll POLL = new Poll(Ballot.pack(3, Frames.SENDER), 7, -2);
    private static final Poll ANSWERED = new Poll(Ballot.pack(3, Frames.RECEIVER), 7, -2);
    private static final Report REPORT = new Report(0xffff, -9, true);

    private enum Golden
    {
        VERSION_POLL,
        VERSION_REPORT
    }

    private final List<Object> arrived = new ArrayList<>();
    private final VersionChannel receiver = new VersionChannel(Frames.identity(Frames.RECEIVER), null);

    @Override
    public void onVersionPoll(final int from, final Poll poll)
    {
        arrived.add(List.of(from, poll));
    }

    @Override
    public void onVersionReport(final int from, final Poll poll, final Report report)
    {
        assertTrue(report.supported() >= 0 && report.supported() <= 0xffff);
        arrived.add(List.of(from, poll, report));
    }

    @Test
    void pollsAndReportsArriveUnchanged()
    {
        assertTrue(deliver(frameOf(POLL, null)));
        assertTrue(deliver(frameOf(ANSWERED, REPORT)));

        assertEquals(List.of(List.of(Frames.SENDER, POLL), List.of(Frames.SENDER, ANSWERED, REPORT)), arrived);
    }

    @Test
    void theirBytesArePinned() throws IOException
    {
        GoldenFile.check(Golden.VERSION_POLL, frameOf(POLL, null));
        GoldenFile.check(Golden.VERSION_REPORT, frameOf(ANSWERED, REPORT));
    }

    @Test
    void anotherMembersBallotAndVersionsOutOfRangeAreRefused()
    {
        assertFalse(deliver(frameOf(ANSWERED, null)));
        assertFalse(deliver(frameOf(POLL, REPORT)));
        assertFalse(deliver(frameOf(ANSWERED, new Report(-1, 0, true))));
        assertFalse(deliver(frameOf(ANSWERED, new Report(0x10000, 0, true))));

        assertEquals(List.of(), arrived);
    }

    @Test
    void noChangedFrameMakesItThrow()
    {
        final Random random = new Random(1);
        int accepted = 0;
        for (int i = 0; i < 10_000; i++)
        {
            final byte[] frame = i % 2 == 0 ? frameOf(POLL, null) : frameOf(ANSWERED, REPORT);
            frame[random.nextInt(frame.length)] = (byte)random.nextInt();
            accepted += deliver(Frames.seal(frame)) ? 1 : 0;
        }

        assertEquals(accepted, arrived.size());
    }

    private boolean deliver(final byte[] frame)
    {
        return receiver.onFrame(new UnsafeBuffer(frame), 0, frame.length, this);
    }

    /** A poll if the report is null. */
    private static byte[] frameOf(final Poll poll, final Report report)
    {
        final byte[][] sent = new byte[1][];
        final VersionChannel sender = new VersionChannel(Frames.identity(Frames.SENDER), NodeMessage.into(sent));
        assertTrue(report == null ?
            sender.sendVersionPoll(Frames.RECEIVER, poll) : sender.sendVersionReport(Frames.RECEIVER, poll, report));
        return sent[0];
    }
}
