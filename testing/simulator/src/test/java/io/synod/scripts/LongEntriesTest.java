// SPDX-License-Identifier: Apache-2.0
package io.synod.scripts;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.Test;

import io.synod.ReadMark;
import io.synod.client.ClientTimes;
import io.synod.client.MemberLinks;
import io.synod.client.SubscriberCore;
import io.synod.feed.FeedTable;
import io.synod.feed.Selection;
import io.synod.protocol.BatchDescriptor;
import io.synod.protocol.Entry;
import io.synod.protocol.EntryKind;
import io.synod.simulator.mutant.TestScript;
import io.synod.support.SubjectFilter;
import io.synod.transport.client.ClientVersions;
import io.synod.transport.client.CommandsInbox;
import io.synod.transport.client.CommandsOutbox;
import io.synod.transport.client.MemberState;
import io.synod.transport.client.Refusals;
import io.synod.transport.client.RequestOutbox;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A subscriber reads entries that members send in many parts. The log has three entries of ten commands. */
public final class LongEntriesTest
{
    private static final int ENTRIES = 3;
    private static final int COMMANDS = 10;
    private static final int LAST = ENTRIES * COMMANDS;
    /** With its header and its subject, a command takes 64 bytes. */
    private static final int COMMAND_LENGTH = 39;
    private static final int STORED_LENGTH = 64;
    private static final int ALL = 1000;
    /** Passes the odd commands of the first and the last entry. */
    private static final SubjectFilter FILTER = SubjectFilter.of("a");

    private record Part(Entry entry, int partOffset, int length) implements CommandsInbox.CommandsPart
    {
        @Override
        public long firstSequence()
        {
            return entry.firstSequence();
        }

        @Override
        public long timeNs()
        {
            return entry.timeNs();
        }

        @Override
        public int commandCount()
        {
            return entry.commandCount();
        }

        @Override
        public int totalLength()
        {
            return entry.length();
        }

        @Override
        public DirectBuffer buffer()
        {
            return entry.buffer();
        }

        @Override
        public int offset()
        {
            return entry.offset() + partOffset;
        }
    }

    /** A subscription that reads from member 0 at first. Both members are up, and take all requests. */
    private static final class Subscriber implements MemberLinks
    {
        private final int[] memberIds = {0, 1};
        private final List<Long> read = new ArrayList<>();
        private final List<String> requests = new ArrayList<>();
        private final SubscriberCore core = new SubscriberCore(this, ClientTimes.defaults(), 1, this::onCommand, 0);

        private Subscriber(final SubjectFilter filter)
        {
            core.filter(filter);
            core.onTime(1, ALL);
            for (final int memberId : memberIds)
            {
                core.onMemberState(memberId, new MemberState().leader(256, false).limits(1, 64, 4).log(1, 0, false));
            }
            core.work();
            requests.clear();
        }

        private void onCommand(
            final long sequence, final long timeNs, final long sessionId, final DirectBuffer buffer, final int offset,
            final int length)
        {
            assertEquals(textOf(sequence), buffer.getStringWithoutLengthAscii(offset, length));
            assertEquals(slotOf(sequence), timeNs);
            read.add(sequence);
        }

        /** Passes a part until it is taken, with room for one command each time. */
        private void receive(final int memberId, final long attempt, final Part part)
        {
            int polls = 0;
            do
            {
                assertTrue(polls++ <= LAST, "a part is never taken");
                core.onTime(1, 1);
            }
            while (!core.onCommands(memberId, attempt, part));
            final ReadMark mark = core.mark();
            assertTrue(core.nextSequence() == 1 || mark.timeNs() == slotOf(core.nextSequence() - 1),
                "the position " + core.nextSequence() + " has the time " + mark.timeNs());
        }

        private void moveToMemberOne()
        {
            core.onFeedState(0, 1, core.nextSequence(), Refusals.DAMAGED);
            core.work();
        }

        private long countOf(final String request)
        {
            return requests.stream().filter(name -> name.startsWith(request)).count();
        }

        @Override
        public int[] memberIds()
        {
            return memberIds;
        }

        @Override
        public int maxCommandLength()
        {
            return 1 << 20;
        }

        @Override
        public int maxBatchLength(final int memberId)
        {
            return 0;
        }

        @Override
        public boolean isUp(final int memberId)
        {
            return true;
        }

        @Override
        public RequestOutbox outbox(final int memberId)
        {
            return (RequestOutbox)Proxy.newProxyInstance(RequestOutbox.class.getClassLoader(),
                new Class<?>[]{RequestOutbox.class}, (proxy, method, arguments) -> requests.add(method.getName()));
        }

        @Override
        public boolean sendConnect(final int memberId)
        {
            return true;
        }
    }

    public static TestScript.Result run(final long seed) throws Exception
    {
        return TestScript.run(LongEntriesTest.class);
    }

    /** The slot of a command, which is also its time. */
    private static long slotOf(final long sequence)
    {
        return (sequence - 1) / COMMANDS + 1;
    }

    private static String textOf(final long sequence)
    {
        return String.valueOf((char)('A' + sequence)).repeat(COMMAND_LENGTH);
    }

    private static boolean isMatch(final long sequence)
    {
        return sequence % 2 == 1 && slotOf(sequence) != 2;
    }

    private static List<Long> expected(final SubjectFilter filter)
    {
        return LongStream.rangeClosed(1, LAST).filter(sequence -> filter == null || isMatch(sequence)).boxed().toList();
    }

    private static boolean read(final long slot, final Entry into)
    {
        final long first = (slot - 1) * COMMANDS + 1;
        final ExpandableArrayBuffer body = new ExpandableArrayBuffer();
        for (int i = 0; i < COMMANDS; i++)
        {
            final int at = i * STORED_LENGTH;
            BatchDescriptor.putHeader(body, at, 1, first + i, COMMAND_LENGTH + 1);
            body.putStringWithoutLengthAscii(
                at + BatchDescriptor.HEADER_LENGTH, textOf(first + i) + (isMatch(first + i) ? "a" : "b"));
            BatchDescriptor.splitSubject(body, 0, at, 1);
        }
        into.slot(slot).kind(EntryKind.BATCH).firstSequence(first).commandCount(COMMANDS).timeNs(slot)
            .body(body, 0, COMMANDS * STORED_LENGTH);
        return true;
    }

    /** What a member sends for the rest of the log. */
    private static List<Part> partsFrom(final long sequence, final SubjectFilter filter, final int partLength)
    {
        final List<Part> parts = new ArrayList<>();
        final FeedTable feeds = new FeedTable(LongEntriesTest::read, partLength, Long.MAX_VALUE);
        feeds.subscribe(1, new CommandsOutbox()
        {
            @Override
            public boolean sendCommands(final long id, final Entry entry, final int partOffset, final int length)
            {
                return parts.add(new Part(new Entry().firstSequence(entry.firstSequence()).timeNs(entry.timeNs())
                    .commandCount(entry.commandCount()).body(entry.buffer(), entry.offset(), entry.length())
                    .copyBody(), partOffset, length));
            }

            @Override
            public boolean sendFeedState(final long id, final long nextSequence, final int refusal)
            {
                return true;
            }
        }, 1, sequence, new Selection(filter, ClientVersions.CURRENT));
        feeds.credit(1, 1, Long.MAX_VALUE);
        for (long nowNs = 0; feeds.work(ENTRIES, nowNs) > 0; nowNs += 1_000_000_000L)
        {
            assertTrue(parts.size() <= LAST * STORED_LENGTH, "the member does not stop");
        }
        return parts;
    }

    @Test
    void aCommandIsDeliveredWithItsLastByte()
    {
        for (final int partLength : new int[]{1, 7, 24, 40, 64, 100, 200})
        {
            final Subscriber subscriber = new Subscriber(null);
            int arrived = 0;
            for (final Part part : partsFrom(1, null, partLength))
            {
                subscriber.receive(0, 1, part);
                subscriber.core.trim();
                arrived += part.length();
                assertEquals(expected(null).subList(0, arrived / STORED_LENGTH), subscriber.read);
            }
            assertEquals(LAST, subscriber.read.size());
        }
    }

    @Test
    void aFilteredPositionHasTheTimeOfTheCommandBeforeIt()
    {
        for (int partLength = 1; partLength <= 2 * STORED_LENGTH; partLength++)
        {
            final Subscriber subscriber = new Subscriber(FILTER);
            partsFrom(1, FILTER, partLength).forEach(part -> subscriber.receive(0, 1, part));
            assertEquals(expected(FILTER), subscriber.read);
            assertEquals(LAST + 1, subscriber.core.nextSequence());
        }
    }

    @Test
    void aMemberSendsNothingBeforeThePosition()
    {
        final List<Part> parts = partsFrom(COMMANDS, null, 2 * STORED_LENGTH);
        assertEquals(COMMANDS, parts.get(0).firstSequence());
        assertEquals(STORED_LENGTH, parts.get(0).totalLength());
        assertEquals(COMMANDS * STORED_LENGTH, parts.get(1).totalLength());
    }

    /** The first member's parts keep arriving, between those of the second. */
    @Test
    void aMoveWithinAnEntryLosesAndRepeatsNothing()
    {
        for (final SubjectFilter filter : new SubjectFilter[]{null, FILTER})
        {
            final List<Part> first = partsFrom(1, filter, 40);
            for (int cut = 0; cut < first.size(); cut++)
            {
                moveAfter(cut, first, filter, 1);
                moveAfter(cut, first, filter, 3);
            }
        }
    }

    private static void moveAfter(final int cut, final List<Part> first, final SubjectFilter filter, final int speed)
    {
        final Subscriber subscriber = new Subscriber(filter);
        first.subList(0, cut).forEach(part -> subscriber.receive(0, 1, part));
        subscriber.moveToMemberOne();
        int next = cut;
        for (final Part part : partsFrom(subscriber.core.nextSequence(), filter, 56))
        {
            subscriber.receive(1, 2, part);
            for (int i = 0; i < speed && next < first.size(); i++)
            {
                subscriber.receive(0, 1, first.get(next++));
            }
            subscriber.core.work();
        }
        assertEquals(expected(filter), subscriber.read, "after part " + cut);
        assertEquals(1, subscriber.countOf("sendSubscribe"), "after part " + cut);
    }

    /** A member of 1.1.0 starts with the whole entry. */
    @Test
    void commandsThatAreSentAgainAreNotRepeated()
    {
        final List<Part> parts = partsFrom(1, null, 100);
        final Subscriber subscriber = new Subscriber(null);
        parts.subList(0, 3).forEach(part -> subscriber.receive(0, 1, part));
        subscriber.moveToMemberOne();
        partsFrom(1, null, 56).forEach(part -> subscriber.receive(1, 2, part));
        assertEquals(expected(null), subscriber.read);
    }

    @Test
    void nothingIsDeliveredAfterLostParts()
    {
        final List<Part> parts = partsFrom(1, null, 40);
        final int perEntry = parts.size() / ENTRIES;
        for (final int lost : new int[]{1, perEntry})
        {
            final Subscriber subscriber = new Subscriber(null);
            parts.subList(0, 2).forEach(part -> subscriber.receive(0, 1, part));
            parts.subList(2 + lost, parts.size()).forEach(part -> subscriber.receive(0, 1, part));
            subscriber.core.work();
            assertEquals(List.of(1L), subscriber.read);
            assertEquals(1, subscriber.countOf("sendSubscribe"));
        }
    }

    /** Attempts that start at different commands of an entry have different bytes at the same offsets. */
    @Test
    void partsOfTwoBatchesAreNotJoined()
    {
        final Subscriber subscriber = new Subscriber(null);
        partsFrom(1, null, 40).subList(0, 4).forEach(part -> subscriber.receive(0, 1, part));
        subscriber.receive(1, 1, partsFrom(2, null, 40).get(4));
        assertEquals(List.of(1L, 2L), subscriber.read);
    }

    /** A member of 1.1.0 ignores credit on the main log. */
    @Test
    void afterAnOverflowTheMemberIsStoppedUntilTheApplicationHasCaughtUp()
    {
        final Part part = partsFrom(1, FILTER, ALL).get(0);
        final Subscriber subscriber = new Subscriber(FILTER);
        subscriber.core.onOverflow();
        subscriber.core.onTime(1, 1);
        assertFalse(subscriber.core.onCommands(0, 1, part));
        subscriber.core.work();
        assertEquals(1, subscriber.countOf("sendUnsubscribe"));
        assertEquals(0, subscriber.countOf("sendSubscribe"));
        assertTrue(subscriber.core.isServed());

        subscriber.receive(0, 1, part);
        subscriber.core.work();
        assertEquals(1, subscriber.countOf("sendSubscribe"));
    }
}
