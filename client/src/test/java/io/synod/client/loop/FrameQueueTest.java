// SPDX-License-Identifier: Apache-2.0
package io.synod.client.loop;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import org.agrona.collections.MutableInteger;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.YieldingIdleStrategy;
import org.junit.jupiter.api.Test;

import io.synod.transport.aeron.ControlledFrameHandler;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

final class FrameQueueTest
{
    private final FrameQueue queue = new FrameQueue();
    private final List<String> frames = new ArrayList<>();
    private final ControlledFrameHandler recorder =
        (buffer, offset, length) -> frames.add(buffer.getStringWithoutLengthAscii(offset, length));

    private boolean offer(final String text)
    {
        return queue.offer(new UnsafeBuffer(text.getBytes(US_ASCII)), text.length(), null, 0, 0);
    }

    @Test
    void aFrameIsItsHeadFollowedByItsBody()
    {
        final UnsafeBuffer text = new UnsafeBuffer("abcdef".getBytes(US_ASCII));
        assertTrue(queue.offer(text, 2, text, 3, 2));
        assertFalse(queue.isDelivered());

        assertEquals(1, queue.poll(recorder));
        assertEquals(List.of("abde"), frames);
        assertTrue(queue.isDelivered());
    }

    @Test
    void aDeclinedFrameIsPassedAgainBeforeLaterOnes()
    {
        offer("a");
        offer("b");
        assertEquals(1, queue.poll((buffer, offset, length) -> buffer.getByte(offset) == 'a'));
        offer("c");

        assertEquals(2, queue.poll(recorder));
        assertEquals(List.of("b", "c"), frames);
    }

    @Test
    void aFrameWhoseHandlerThrowsIsNotPassedAgain()
    {
        offer("a");
        offer("b");
        assertThrows(IllegalStateException.class, () -> queue.poll((buffer, offset, length) ->
        {
            throw new IllegalStateException();
        }));

        queue.poll(recorder);
        assertEquals(List.of("b"), frames);
    }

    @Test
    void aHandlerMayAddFramesWhileItReadsItsOwn()
    {
        final String longer = "b".repeat(1000);
        offer("a");
        assertEquals(1, queue.poll(
            (buffer, offset, length) -> offer(longer) && recorder.onFrame(buffer, offset, length)));

        queue.poll(recorder);
        assertEquals(List.of("a", longer), frames);
    }

    @Test
    void aFullQueueTakesFramesAgainOnceItIsEmpty()
    {
        final String third = "x".repeat(FrameQueue.MAX_LENGTH / 3);
        assertTrue(offer(third));
        assertTrue(offer(third));
        assertFalse(offer(third));

        assertEquals(2, queue.poll(recorder));
        assertTrue(offer(third));
    }

    @Test
    void aFrameAboveTheLimitWaitsUntilTheQueueIsEmpty()
    {
        final String longest = "x".repeat(4 * FrameQueue.MAX_LENGTH);
        offer("a");
        assertFalse(offer(longest));
        queue.poll(recorder);

        assertTrue(offer(longest));
        assertFalse(offer("b"));
        queue.poll(recorder);
        assertEquals(List.of("a", longest), frames);
    }

    @Test
    void framesFromAnotherThreadArriveWholeAndInOrder()
    {
        final int count = 20_000;
        final CompletableFuture<Void> writer = CompletableFuture.runAsync(() ->
        {
            for (int i = 0; i < count; i++)
            {
                while (!offer(frameOf(i)))
                {
                    YieldingIdleStrategy.INSTANCE.idle();
                }
            }
        });

        final MutableInteger next = new MutableInteger();
        while (!writer.isDone() || !queue.isDelivered())
        {
            queue.poll((buffer, offset, length) ->
            {
                assertEquals(frameOf(next.getAndIncrement()), buffer.getStringWithoutLengthAscii(offset, length));
                return true;
            });
        }
        assertEquals(count, next.get());
    }

    private static String frameOf(final int number)
    {
        return (number + " ").repeat(number % 50);
    }
}
