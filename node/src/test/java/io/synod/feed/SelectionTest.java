// SPDX-License-Identifier: Apache-2.0
package io.synod.feed;

import java.util.ArrayList;
import java.util.List;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import io.synod.protocol.BatchDescriptor;
import io.synod.protocol.Entry;
import io.synod.protocol.EntryKind;
import io.synod.support.SubjectFilter;
import io.synod.transport.client.ClientVersions;
import io.synod.transport.client.CommandsOutbox;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class SelectionTest
{
    private static final int COMMANDS = 100;

    /** The batches that were sent, as first sequence, count, and each command with its subject. */
    private final List<String> sent = new ArrayList<>();
    private int reads;
    private final FeedTable feeds = new FeedTable(this::read, 1 << 16, Long.MAX_VALUE);

    /** Each entry has 100 commands of one byte. Only the third of slot 2 has the subject "wanted". */
    private boolean read(final long slot, final Entry into)
    {
        reads++;
        final UnsafeBuffer body = new UnsafeBuffer(new byte[COMMANDS * 32]);
        for (int i = 0; i < COMMANDS; i++)
        {
            final String subject = slot == 2 && i == 2 ? "wanted" : "other";
            BatchDescriptor.putHeader(body, 32 * i, 1, 1, 1 + subject.length());
            body.putStringWithoutLengthAscii(32 * i + BatchDescriptor.HEADER_LENGTH, "x" + subject);
            BatchDescriptor.splitSubject(body, 0, 32 * i, subject.length());
        }
        into.slot(slot).kind(EntryKind.BATCH).firstSequence((slot - 1) * COMMANDS + 1).commandCount(COMMANDS)
            .body(body, 0, body.capacity());
        return true;
    }

    private void subscribe(final long connectionId, final Selection selection)
    {
        feeds.subscribe(connectionId, new CommandsOutbox()
        {
            @Override
            public boolean sendCommands(
                final long subscriptionId, final Entry entry, final int partOffset, final int partLength)
            {
                final String text = entry.buffer().getStringWithoutLengthAscii(entry.offset(), entry.length());
                return sent.add(entry.firstSequence() + "+" + entry.commandCount() + " in " + partLength +
                    (text.contains("other") ? " other" : "") + (text.contains("xwanted") ? " wanted" : ""));
            }

            @Override
            public boolean sendFeedState(final long subscriptionId, final long nextSequence, final int refusal)
            {
                return true;
            }
        }, 1, 1, selection);
    }

    @Test
    void onlyMatchesAndProgressAreSent()
    {
        subscribe(1, new Selection(SubjectFilter.of("wanted"), ClientVersions.CURRENT));
        feeds.work(5, 0);
        assertEquals(List.of("1+200 in 80 wanted"), sent, "progress alone waits for 10 ms");
        feeds.work(5, 10_000_000);
        assertEquals(List.of("1+200 in 80 wanted", "201+300 in 24"), sent);
    }

    @Test
    void manyFiltersShareOneSkipPerMillisecond()
    {
        final int count = 100;
        for (int id = 1; id <= count; id++)
        {
            subscribe(id, new Selection(SubjectFilter.of("none"), ClientVersions.CURRENT));
        }
        feeds.work(1, 0);
        sent.clear();
        for (int ms = 1; ms <= 200; ms++)
        {
            feeds.work(1 + ms / 5, ms * 1_000_000L);
        }

        assertEquals(200, sent.size());
    }

    @Test
    void aFilterOnTheMainLogUsesCreditUnlessItsClientIsOld()
    {
        subscribe(1, new Selection(SubjectFilter.of("other"), ClientVersions.CURRENT));
        feeds.work(100, 0);
        feeds.work(100, 0);
        assertEquals(10, sent.size(), "32 KiB");

        subscribe(2, new Selection(SubjectFilter.of("other"), ClientVersions.OLDEST));
        feeds.work(100, 0);
        feeds.work(100, 0);
        assertEquals(10 + 32, sent.size());
    }

    @Test
    void onlyShortTurnsAtTheEndOfTheLogAreLeftToTheReplicaThread()
    {
        subscribe(1, Selection.ALL);
        assertFalse(feeds.isShort(1), "the subscription may start far back");
        feeds.work(1, 0);
        assertFalse(feeds.isShort(100));
        assertTrue(feeds.isShort(2));
        assertTrue(feeds.workShort(2, 0));
        assertEquals(2, sent.size());

        feeds.workShort(8, 0);
        feeds.work(8, 0);
        assertFalse(feeds.isShort(9), "the last entries were long");
    }

    @Test
    void aSkipThatIsNotDueYetIsLeftToTheFeeder()
    {
        subscribe(1, new Selection(SubjectFilter.of("wanted"), ClientVersions.CURRENT));
        feeds.work(1, 0);

        assertTrue(feeds.workShort(2, 0));
        assertFalse(feeds.workShort(3, 0));
    }

    @Test
    void aTurnScansOnlyAPartOfALongLog()
    {
        subscribe(1, new Selection(SubjectFilter.of("none"), ClientVersions.CURRENT));
        feeds.work(1_000_000, 0);
        assertTrue(feeds.work(1_000_000, 0) > 0, "the thread must not sleep");
        assertTrue(reads < 200, reads + " entries were read");
    }
}
