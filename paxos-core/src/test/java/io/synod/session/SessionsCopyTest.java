// SPDX-License-Identifier: Apache-2.0
package io.synod.session;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;

import org.junit.jupiter.api.Test;

import io.synod.protocol.Ballot;
import io.synod.protocol.Entry;
import io.synod.protocol.Proposal;
import io.synod.testkit.Entries;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A copy that is made while the table changes shows the moment at which it was begun. */
final class SessionsCopyTest
{
    private static final long BALLOT = Ballot.pack(1, 0);
    private static final int MAX_SESSIONS = 64;
    private static final int REMEMBERED = 4;

    private final SessionTable table = new SessionTable(MAX_SESSIONS, REMEMBERED);
    private final Random random = new Random(1);
    private final List<Long> open = new ArrayList<>();
    private long nextSlot = 1;
    private long nextSequence = 1;

    @Test
    void showsTheMomentAtWhichItWasBegun()
    {
        for (int round = 0; round < 2_000; round++)
        {
            change(random.nextInt(20));
            final SessionTable before = new SessionTable(MAX_SESSIONS, REMEMBERED);
            before.copyFrom(table);

            final SessionsCopy copy = table.startCopy();
            change(random.nextInt(20));
            while (!copy.step())
            {
                change(random.nextInt(20));
            }
            change(random.nextInt(5));

            assertTrue(LogStateCheck.areSessions(copy.buffer()));
            final SessionTable after = new SessionTable(MAX_SESSIONS, REMEMBERED);
            after.load(copy.buffer());
            assertSame(before, after);
        }
    }

    @Test
    void aTableThatGrowsDuringACopyEqualsOneThatHadItsFullSize()
    {
        for (int round = 0; round < 200; round++)
        {
            final SessionTable full = new SessionTable(MAX_SESSIONS, 64);
            final SessionTable growing = SessionTable.growing(MAX_SESSIONS, 64);
            open.clear();
            changeBoth(full, growing, random.nextInt(200));
            final SessionTable before = SessionTable.growing(MAX_SESSIONS, 64);
            before.copyFrom(growing);
            assertSame(full, before);

            final SessionsCopy copy = growing.startCopy();
            changeBoth(full, growing, random.nextInt(200));
            assertTrue(copy.step());

            assertTrue(LogStateCheck.areSessions(copy.buffer()));
            final SessionTable after = SessionTable.growing(MAX_SESSIONS, 64);
            after.load(copy.buffer());
            assertSame(before, after);
            assertSame(full, growing);
        }
    }

    private void changeBoth(final SessionTable full, final SessionTable growing, final int times)
    {
        for (int i = 0; i < times; i++)
        {
            final Entry entry = nextEntry(full);
            full.onEntry(entry);
            growing.onEntry(entry);
            nextSlot++;
        }
    }

    @Test
    void keepsLongRunsInAFormThatEarlierReleasesSkip()
    {
        table.onEntry(Entries.sessionOpen(1, BALLOT));
        table.onCommands(1, 1, 101, 50, 0);
        table.onCommand(1, 51, 900, 0);
        final SessionsCopy copy = table.startCopy();
        assertTrue(copy.step());
        final SessionTable loaded = new SessionTable(MAX_SESSIONS, REMEMBERED);
        loaded.load(copy.buffer());

        assertEquals(101, loaded.lookUp(1, 1));
        assertEquals(900, loaded.lookUp(1, 51));
        assertEquals(table.digest(), loaded.digest());
        final long mark = Long.MIN_VALUE;
        final List<Long> stored = new ArrayList<>();
        for (int i = 4; i < 4 + copy.buffer().getInt(3 * Long.BYTES); i++)
        {
            stored.add(copy.buffer().getLong(i * Long.BYTES));
        }
        assertEquals(List.of(mark | 1, mark | 101, -50L, mark | 900, mark, 148L, 149L, 150L, 900L), stored);
    }

    @Test
    void aTableThatRemembersMoreDoesNotTakeForgottenRequestsForNewOnes()
    {
        table.onEntry(Entries.sessionOpen(1, BALLOT));
        for (long request = 1; request <= 6; request++)
        {
            table.onCommand(1, request, 10 * request, 0);
        }
        final SessionsCopy copy = table.startCopy();
        assertTrue(copy.step());
        final SessionTable larger = new SessionTable(MAX_SESSIONS, 2 * REMEMBERED);
        larger.load(copy.buffer());

        assertEquals(Proposal.REQUEST_FORGOTTEN, larger.lookUp(1, 2));
        assertEquals(30, larger.lookUp(1, 3));
        assertEquals(0, larger.lookUp(1, 7));
    }

    private void change(final int times)
    {
        for (int i = 0; i < times; i++)
        {
            table.onEntry(nextEntry(table));
            nextSlot++;
        }
    }

    private Entry nextEntry(final SessionTable of)
    {
        if (open.isEmpty() || open.size() < MAX_SESSIONS && random.nextInt(4) == 0)
        {
            open.add(nextSlot);
            return random.nextBoolean() ? Entries.sessionOpen(nextSlot, BALLOT) :
                Entries.sessionOpen(nextSlot, BALLOT, random.nextLong() >>> (random.nextBoolean() ? 1 : Integer.SIZE));
        }
        final int i = random.nextInt(open.size());
        if (random.nextInt(4) == 0)
        {
            return Entries.sessionClose(nextSlot, BALLOT, nextSequence, open.remove(i));
        }
        final long session = open.get(i);
        return Entries.batch(nextSlot, BALLOT, nextSequence++, session, of.expectedRequestId(session));
    }

    private static void assertSame(final SessionTable expected, final SessionTable found)
    {
        assertEquals(expected.openSessions(), found.openSessions());
        assertEquals(expected.digest(), found.digest());
        for (int place = 0; place < expected.capacity(); place++)
        {
            final long session = expected.sessionIdAt(place);
            assertEquals(expected.ownerOf(session), found.ownerOf(session));
            for (long request = 1; session != 0 && request <= expected.expectedRequestId(session); request++)
            {
                assertEquals(expected.lookUp(session, request), found.lookUp(session, request));
            }
        }
    }
}
