// SPDX-License-Identifier: Apache-2.0
package io.synod.member.clients;

import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import io.synod.CommandHandler;
import io.synod.LogTruncatedException;
import io.synod.feed.TruncatedLog;

import static io.synod.feed.TruncatedLog.LAST_SEQUENCE;
import static io.synod.feed.TruncatedLog.SLOTS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A local subscription reads a log that is truncated twice, at each possible moment and place. */
@Timeout(value = 60, unit = TimeUnit.SECONDS, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class LocalTruncationTest
{
    /** More calls than it takes to find a command and read to the end. */
    private static final int CALLS = 24;

    private long next;

    private long decidedThrough = SLOTS;

    private LocalSubscription subscribe(final TruncatedLog log, final long fromSequence)
    {
        next = fromSequence;
        final CommandHandler handler = (sequence, timeNs, sessionId, buffer, offset, length) ->
        {
            assertEquals(next, sequence);
            assertEquals(sequence, buffer.getLong(offset));
            next++;
        };
        return new LocalSubscription(
            log, new DecidedWaiters(() -> decidedThrough, () -> 0), fromSequence, null, handler, closed ->
        {
            // Nothing to release.
        });
    }

    /** Reads to the end, beginning again where it is told. Each poll hands over some, or says that they are gone. */
    private int readAll(final TruncatedLog log, final long fromSequence, final int limit)
    {
        int truncations = 0;
        LocalSubscription subscription = subscribe(log, fromSequence);
        while (next <= LAST_SEQUENCE)
        {
            final long before = next;
            try
            {
                final int handed = subscription.poll(limit);
                assertTrue(handed > 0);
                assertEquals(before + handed, next);
            }
            catch (final LogTruncatedException ex)
            {
                truncations++;
                assertEquals(before, next);
                assertEquals(next, ex.wantedSequence());
                assertTrue(next < ex.firstSequence() && ex.firstSequence() <= log.firstSequence(), ex.getMessage());
                subscription = subscribe(log, firstSequenceTold(subscription));
            }
        }
        return truncations;
    }

    private static long firstSequenceTold(final LocalSubscription subscription)
    {
        return assertThrows(LogTruncatedException.class, () -> subscription.poll(1)).firstSequence();
    }

    @Test
    void nothingIsSkippedInSilenceWheneverTheLogIsTruncated()
    {
        int truncations = 0;
        for (long call = 0; call < CALLS; call++)
        {
            for (long slot = 1; slot <= SLOTS; slot++)
            {
                for (long laterCall = call; laterCall < CALLS; laterCall++)
                {
                    final TruncatedLog log = new TruncatedLog().cut(call, slot).cut(laterCall, SLOTS - 1);
                    final long fromSequence = 1 + (call + laterCall) % LAST_SEQUENCE;
                    truncations += readAll(log, fromSequence, 1 + (int)(slot % 3));
                }
            }
        }
        assertTrue(truncations > 1_000, truncations + " truncations");
    }

    @Test
    void saysWhatIsGoneAndWhatToDo()
    {
        final LocalSubscription subscription = subscribe(new TruncatedLog().cut(0, 5), 2);

        final LogTruncatedException gone = assertThrows(LogTruncatedException.class, () -> subscription.poll(10));

        assertEquals("command 2 is no longer in the log, which starts at command 8, because retention has deleted " +
            "it. If your state depends on the missing commands, load a snapshot of it and subscribe from the " +
            "command after that. Otherwise subscribe from Start.oldest(), or move a named subscription to a " +
            "later sequence", gone.getMessage());
        assertEquals(2, subscription.nextSequence());
        subscription.close();
        assertEquals(0, subscription.poll(10));
    }

    @Test
    void aCommandThatDoesNotExistYetIsNotTruncated()
    {
        final LocalSubscription subscription = subscribe(new TruncatedLog().cut(3, SLOTS), LAST_SEQUENCE + 1);

        assertEquals(0, subscription.poll(10));
        assertEquals(0, subscription.poll(10));
    }

    @Test
    void waitsForAnEntryThatSaysWhereTheLogBegins()
    {
        final LocalSubscription subscription = subscribe(new TruncatedLog().cut(0, 7), 2);
        decidedThrough = 6;
        assertEquals(0, subscription.poll(10));

        decidedThrough = 7;
        assertEquals(8, firstSequenceTold(subscription));
    }
}
