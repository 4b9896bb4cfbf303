// SPDX-License-Identifier: Apache-2.0
package io.synod.client.aeron;

import org.agrona.concurrent.UnsafeBuffer;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Arbiter;
import org.openjdk.jcstress.annotations.Expect;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.II_Result;

import io.synod.transport.aeron.ControlledFrameHandler;

/** Frames, from the thread that runs the shared channels to the thread that polls their connection. */
final class InboxHandOvers
{
    private InboxHandOvers()
    {
    }

    /** Each handled frame appends its digit to the result: first during the race, and then at its end. */
    @JCStressTest
    @Outcome(id = { "0, 12", "1, 12", "12, 12" }, expect = Expect.ACCEPTABLE, desc = "each frame once, in order")
    @Outcome(expect = Expect.FORBIDDEN, desc = "a frame is lost, repeated, incomplete or out of order")
    @State
    public static class AddAgainstPoll
    {
        private final FrameInbox inbox = new FrameInbox(1024);
        private int digits;
        private final ControlledFrameHandler handler = (buffer, offset, length) ->
        {
            digits = 10 * digits + (length == 1 ? buffer.getByte(offset) : 9);
            return true;
        };

        @Actor
        public void receiver()
        {
            final UnsafeBuffer frames = new UnsafeBuffer(new byte[]{ 1, 2 });
            inbox.add(frames, 0, 1);
            inbox.add(frames, 1, 1);
        }

        @Actor
        public void connection(final II_Result result)
        {
            inbox.poll(handler);
            result.r1 = digits;
        }

        @Arbiter
        public void pollAgain(final II_Result result)
        {
            inbox.poll(handler);
            result.r2 = digits;
        }
    }
}
