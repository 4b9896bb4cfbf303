// SPDX-License-Identifier: Apache-2.0
package io.synod.client.loop;

import org.agrona.collections.MutableInteger;
import org.agrona.concurrent.UnsafeBuffer;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Arbiter;
import org.openjdk.jcstress.annotations.Expect;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.II_Result;

/** Frames from a member's feeder to its node's own client. */
final class FrameQueueHandOvers
{
    private FrameQueueHandOvers()
    {
    }

    /** A frame with a higher digit is longer, so that each makes an empty buffer grow. */
    private static int lengthOf(final int digit)
    {
        return 4 << digit;
    }

    private static void offer(final FrameQueue queue, final int digit)
    {
        final UnsafeBuffer frame = new UnsafeBuffer(new byte[lengthOf(digit)]);
        frame.setMemory(0, frame.capacity(), (byte)digit);
        queue.offer(frame, 1, frame, 1, frame.capacity() - 1);
    }

    /** Appends the digit of each frame to a number, or 9 if the frame is damaged. */
    private static int poll(final FrameQueue queue, final int before)
    {
        final MutableInteger digits = new MutableInteger(before);
        queue.poll((buffer, offset, length) ->
        {
            final int digit = buffer.getByte(offset);
            final boolean isIntact = length == lengthOf(digit) && buffer.getByte(offset + length - 1) == digit;
            digits.set(10 * digits.get() + (isIntact ? digit : 9));
            return true;
        });
        return digits.get();
    }

    /** The writer replaces the buffer while the reader may be in the old one. */
    @JCStressTest
    @Outcome(id = { "1, 123", "12, 123", "123, 123" }, expect = Expect.ACCEPTABLE, desc = "each once, in order")
    @Outcome(expect = Expect.FORBIDDEN, desc = "a frame is lost, repeated, incomplete or out of order")
    @State
    public static class GrowAgainstPoll
    {
        private final FrameQueue queue = new FrameQueue();

        public GrowAgainstPoll()
        {
            offer(queue, 1);
        }

        @Actor
        public void writer()
        {
            offer(queue, 2);
            offer(queue, 3);
        }

        @Actor
        public void reader(final II_Result result)
        {
            result.r1 = poll(queue, poll(queue, 0));
        }

        @Arbiter
        public void pollRest(final II_Result result)
        {
            result.r2 = poll(queue, result.r1);
        }
    }

    /** The buffer has space for all frames. The writer starts at its beginning whenever the reader has caught up. */
    @JCStressTest
    @Outcome(id = { "3, 321", "32, 321", "321, 321" }, expect = Expect.ACCEPTABLE, desc = "each once, in order")
    @Outcome(expect = Expect.FORBIDDEN, desc = "a frame is overwritten too early, or read at an outdated offset")
    @State
    public static class RestartAgainstPoll
    {
        private final FrameQueue queue = new FrameQueue();

        public RestartAgainstPoll()
        {
            offer(queue, 4);
            poll(queue, 0);
            offer(queue, 3);
        }

        @Actor
        public void writer()
        {
            offer(queue, 2);
            offer(queue, 1);
        }

        @Actor
        public void reader(final II_Result result)
        {
            result.r1 = poll(queue, poll(queue, 0));
        }

        @Arbiter
        public void pollRest(final II_Result result)
        {
            result.r2 = poll(queue, result.r1);
        }
    }
}
