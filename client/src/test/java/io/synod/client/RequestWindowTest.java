// SPDX-License-Identifier: Apache-2.0
package io.synod.client;

import java.nio.ByteOrder;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import io.synod.AckHandler;
import io.synod.transport.client.AckRuns;
import io.synod.transport.client.MemberState;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A window of 4 requests and 64 bytes; each has 4 beside its own. */
final class RequestWindowTest
{
    private final RequestWindow window = new RequestWindow(4, 64);
    private final UnsafeBuffer bytes = new UnsafeBuffer(new byte[64]);

    private long add(final int length, final byte with)
    {
        bytes.setMemory(0, 64, with);
        return window.add(bytes, 0, length);
    }

    @Test
    void holdsSoManyRequestsAndNoMore()
    {
        for (int i = 1; i <= 4; i++)
        {
            assertEquals(i, add(1, (byte)i));
        }
        assertEquals(0, add(1, (byte)5));
        window.removeFirst();
        assertEquals(5, add(1, (byte)5));
    }

    @Test
    void holdsSoManyBytesAndNoMore()
    {
        assertEquals(1, add(36, (byte)1));
        assertEquals(0, add(21, (byte)2));
        assertEquals(2, add(20, (byte)2));
    }

    @Test
    void keepsARequestInOnePieceAtTheEndOfTheRing()
    {
        add(26, (byte)1);
        add(16, (byte)2);
        window.removeFirst();
        assertEquals(3, add(26, (byte)3));

        assertEquals(RequestWindow.HEAD_LENGTH, window.offset(3));
        assertEquals(2, window.buffer().getByte(window.offset(2)));
        assertEquals(3, window.buffer().getByte(window.offset(3) + 25));
        assertEquals(0, add(1, (byte)4));
    }

    @Test
    void anEmptyWindowHasAllItsRoomAgain()
    {
        for (int i = 0; i < 100; i++)
        {
            assertTrue(add(33, (byte)i) > 0, "round " + i);
            window.removeFirst();
        }
        assertTrue(window.isEmpty());
    }

    @Test
    void aLongRequestFitsAnEmptyWindowWhereverTheLastOneLay()
    {
        assertEquals(1, add(40, (byte)1));
        window.removeFirst();
        assertEquals(2, add(50, (byte)2));
        assertEquals(2, window.buffer().getByte(window.offset(2) + 49));
    }

    @Test
    void anIdleClientFreesItsWindow()
    {
        final Said said = new Said();
        final ClientCore core = new ClientCore(said, ClientTimes.defaults(), Members.NOBODY, 8192, 1 << 24, 1000, 9);
        final AckHandler handler = (requestId, sequence, durability) -> {};
        core.wantSession();
        core.onMemberState(0, new MemberState().leader(256, true).limits(1, 1000, 8192).log(1, 0, false));
        core.onTime(1, handler, ClientCore.NO_QUERIES);
        core.work();
        core.onSessionOpened(0, 9, 7);
        for (int i = 1; i <= 1000; i++)
        {
            assertEquals(i, core.offer(new UnsafeBuffer(new byte[1000]), 0, 1000));
        }
        core.work();
        final AckRuns acks = new AckRuns().start(7, 1);
        acks.addRun(1, 1, 1000);
        core.onAcks(0, acks);
        core.work();

        core.onTime(IdleTimer.INTERVAL_NS, handler, ClientCore.NO_QUERIES);
        core.work();
        assertEquals(1 << 20, core.bufferLength(), "the next burst may follow soon");
        core.onTime(IdleTimer.INTERVAL_NS + 1, handler, ClientCore.NO_QUERIES);
        core.work();
        assertEquals(1 << 10, core.bufferLength());
    }

    @Test
    void batchesWhatLiesBehindEachOther()
    {
        add(4, (byte)1);
        add(8, (byte)2);
        add(12, (byte)3);
        assertEquals(3, window.batchSize(1, 4, 64, 36));
        assertEquals(36, window.batchLength(1, 3));
        assertEquals(8, window.buffer().getInt(window.offset(2) - RequestWindow.HEAD_LENGTH, ByteOrder.LITTLE_ENDIAN));

        assertEquals(2, window.batchSize(1, 4, 64, 35), "no more bytes than may be");
        assertEquals(2, window.batchSize(1, 3, 64, 36), "not beyond the limit");
        assertEquals(2, window.batchSize(1, 4, 11, 36), "none that is too long");
        assertEquals(1, window.batchSize(1, 4, 64, 0), "one at least");
    }

    @Test
    void batchEndsWithTheRing()
    {
        add(28, (byte)1);
        add(28, (byte)2);
        window.removeFirst();
        assertEquals(3, add(4, (byte)3));

        assertEquals(1, window.batchSize(2, 4, 64, 64));
        assertEquals(1, window.batchSize(3, 4, 64, 64));
    }
}
