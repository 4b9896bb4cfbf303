// SPDX-License-Identifier: Apache-2.0
package io.synod.transport;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

final class SkipChannelTest
{
    private static final MachineStep STEP = new MachineStep(false, 17, 9, 77);

    private enum Golden
    {
        SKIPPED
    }

    private final List<MachineStep> arrived = new ArrayList<>();
    private final SkipChannel receiver = new SkipChannel(Frames.identity(Frames.RECEIVER), null);

    @Test
    void aStepArrivesUnchangedInPinnedBytes() throws IOException
    {
        GoldenFile.check(Golden.SKIPPED, frame());
        deliver(frame());
        assertEquals(List.of(STEP), arrived);
    }

    @Test
    void everyStepThatIsAcceptedCanBeStoredAndReadBack()
    {
        final Random random = new Random(1);
        for (int i = 0; i < 5000; i++)
        {
            final byte[] frame = frame();
            frame[random.nextInt(frame.length)] = (byte)random.nextInt();
            deliver(Frames.seal(frame));
        }
        arrived.forEach(step -> assertEquals(step, MachineStep.parse(step.line())));
        assertNull(MachineStep.parse("command 99999999999999999999 in slot 1 at 1"));
    }

    private void deliver(final byte[] frame)
    {
        receiver.onFrame(new UnsafeBuffer(frame), 0, frame.length, (step, from) -> arrived.add(step));
    }

    private static byte[] frame()
    {
        final byte[][] sent = new byte[1][];
        new SkipChannel(Frames.identity(Frames.SENDER), NodeMessage.into(sent)).sendSkipped(Frames.RECEIVER, STEP);
        return sent[0];
    }
}
