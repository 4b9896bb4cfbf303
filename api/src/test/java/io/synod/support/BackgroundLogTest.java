// SPDX-License-Identifier: Apache-2.0
package io.synod.support;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.logging.Logger;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.junit.jupiter.api.Assertions.assertEquals;

final class BackgroundLogTest
{
    @Test
    @Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aBlockedLoggerBlocksNoCallerAndTheLossIsReported() throws InterruptedException
    {
        final Logger logger = Logger.getLogger("io.synod");
        final BlockingQueue<String> lines = new LinkedBlockingQueue<>();
        final Semaphore output = new Semaphore(0);
        logger.setFilter(line ->
        {
            lines.add(line.getMessage());
            output.acquireUninterruptibly();
            return false;
        });
        try
        {
            BackgroundLog.warn("first");
            assertEquals("first", lines.take());
            IntStream.range(0, BackgroundLog.MAX_WAITING + 5).forEach(line -> BackgroundLog.warn("line " + line));
            output.release(Integer.MAX_VALUE);

            for (int line = 0; line < BackgroundLog.MAX_WAITING; line++)
            {
                assertEquals("line " + line, lines.take());
            }
            assertEquals("5 messages were dropped, because the log's output was blocked or too slow", lines.take());
        }
        finally
        {
            logger.setFilter(null);
        }
    }
}
