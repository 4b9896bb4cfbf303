// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.cluster;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

import org.agrona.DirectBuffer;
import org.apache.kafka.common.protocol.Errors;

import io.synod.CommandHandler;
import io.synod.LogTruncatedException;
import io.synod.OrderedLog;
import io.synod.Subscription;
import io.synod.topics.format.LargeRecord;
import io.synod.topics.reading.PartitionSource;

/** Reads past the fragments and stubs that retention has left at the start of a partition. It blocks. */
final class LeadingParts implements CommandHandler
{
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);
    private static final Duration WAIT = Duration.ofMillis(100);
    private static final int POLL_LIMIT = 256;

    private final long firstKept;
    private final long lookaheadBytes;
    private long start;
    /** The bytes of intact commands since the last part of a cut record. */
    private long intactBytes;

    private LeadingParts(final long firstKept, final long lookaheadBytes)
    {
        this.firstKept = firstKept;
        this.lookaheadBytes = lookaheadBytes;
        start = firstKept;
    }

    /**
     * Reads from a sequence, or from the first command that any replica has, if that is later.
     *
     * @param lookaheadBytes how much other producers may have put before the next part.
     */
    static LeadingParts read(
        final PartitionSource source, final long from, final long endSequence, final long lookaheadBytes)
    {
        final LeadingParts parts = new LeadingParts(from, lookaheadBytes);
        if (from >= endSequence)
        {
            return parts;
        }
        final long startNs = System.nanoTime();
        try (Subscription commands = source.subscribe(from, parts))
        {
            while (!parts.isDone() && commands.nextSequence() < endSequence)
            {
                if (commands.isClosed() || System.nanoTime() - startNs > TIMEOUT_NS)
                {
                    throw Errors.REQUEST_TIMED_OUT.exception();
                }
                if (commands.poll(POLL_LIMIT) == 0)
                {
                    Subscription.awaitAny(List.of(commands), WAIT);
                }
            }
            return parts;
        }
        catch (final LogTruncatedException ex)
        {
            return read(source, Math.max(from + 1, ex.firstSequence()), endSequence, lookaheadBytes);
        }
    }

    /** The sequence after the last of these stubs; the first retained one if there is none. */
    long start()
    {
        return start;
    }

    /** False if the log has had only fragments, whose stub is probably the next command. */
    boolean isFinal()
    {
        return intactBytes > 0 || start > firstKept;
    }

    private boolean isDone()
    {
        return intactBytes > lookaheadBytes;
    }

    @Override
    public void onCommand(
        final long sequence, final long timeNs, final long sessionId, final DirectBuffer buffer, final int offset,
        final int length)
    {
        if (isDone() || LargeRecord.startOf(sequence, buffer, offset, length) >= firstKept)
        {
            intactBytes += length + OrderedLog.ATOMIC_COMMAND_OVERHEAD;
            return;
        }
        intactBytes = 0;
        if (!LargeRecord.isFragment(buffer, offset, length))
        {
            start = sequence + 1;
        }
    }
}
