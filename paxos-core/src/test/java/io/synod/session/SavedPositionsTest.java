// SPDX-License-Identifier: Apache-2.0
package io.synod.session;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import io.synod.protocol.BatchDescriptor;
import io.synod.protocol.Entry;
import io.synod.protocol.SubscriptionDescriptor;
import io.synod.testkit.Entries;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

final class SavedPositionsTest
{
    private final SavedPositions positions = new SavedPositions();

    private static Entry entry(final String name, final long nextSequence, final long timeNs)
    {
        return Entries.subscription(1, 256, 1, name, nextSequence).timeNs(timeNs);
    }

    private long positionOf(final SavedPositions table, final String name)
    {
        final int i = table.find(new UnsafeBuffer(name.getBytes(US_ASCII)), 0, name.length());
        return i == SavedPositions.NOT_FOUND ? 0 : table.nextSequence(i);
    }

    @Test
    void aPositionGoesBackOnlyWhenItsNameIsRemoved()
    {
        positions.onEntry(entry("billing", 7, 1));
        positions.onEntry(entry("billing2", 3, 2));
        positions.onEntry(entry("billing", 5, 3));
        assertEquals(7, positionOf(positions, "billing"));
        assertEquals(3, positions.timeNs(0), "it was heard all the same");
        assertEquals(3, positionOf(positions, "billing2"));
        assertEquals(0, positionOf(positions, "Billing"));

        positions.onEntry(entry("billing", SubscriptionDescriptor.REMOVED, 4));
        positions.onEntry(entry("nobody", SubscriptionDescriptor.REMOVED, 4));
        assertEquals(1, positions.size());
        positions.onEntry(entry("billing", 1, 5));
        assertEquals(1, positionOf(positions, "billing"));
    }

    /** Agrona compares eight bytes at a time in the machine's byte order, which is no total order on mixed lengths. */
    @Test
    void namesAreListedOnceEachInByteOrder()
    {
        final List<String> names = List.of(
            "Z", "a", "accounts", "accounts-eu", "accountz", "b", "billing", "billing2", "shipping", "~~~~~~~~a");
        IntStream.range(0, names.size()).forEach(i -> positions.onEntry(entry(names.get(i * 7 % 10), 1, 0)));

        final List<String> listed = new ArrayList<>();
        for (int i = positions.findNext(new UnsafeBuffer(0, 0));
            i != SavedPositions.NOT_FOUND && listed.size() <= names.size(); i = positions.findNext(positions.name(i)))
        {
            listed.add(positions.name(i).getStringWithoutLengthAscii(0, positions.name(i).capacity()));
        }
        assertEquals(names, listed);
    }

    /** Every descriptor gets the same check, and no client can create a name with a blank. */
    @Test
    void anOwnerIsCopiedAsTheRemovalOfANameThatCannotExist()
    {
        final String longest = "n".repeat(SubscriptionDescriptor.MAX_NAME_LENGTH);
        final String owner = "o".repeat(OwnerRecord.MAX_OWNER_LENGTH);
        positions.onEntry(entry("free", 3, 1));
        positions.onEntry(entry(longest, 7, 2));
        final DirectBuffer record = positions.ownerRecord(1, owner);
        final UnsafeBuffer body = new UnsafeBuffer(new byte[SubscriptionDescriptor.alignedLength(record.capacity())]);
        SubscriptionDescriptor.put(body, 0, SubscriptionDescriptor.REMOVED, record, 0, record.capacity());
        final Entry entry = entry("any", 0, 3).body(body, 0, body.capacity());
        assertTrue(BatchDescriptor.isWellFormed(entry));
        assertEquals(' ', record.getByte(0));

        positions.onEntry(entry);
        final SavedPositions loaded = new SavedPositions();
        loaded.load(positions.copy());

        assertEquals(List.of("", owner), List.of(loaded.owner(0), loaded.owner(1)));
        assertEquals(positions.digest(), loaded.digest());
        assertEquals(7, positionOf(loaded, longest));
    }

    @Test
    void namesBeyondTheLimitChangeNothing()
    {
        for (int i = 0; i <= SavedPositions.MAX_NAMES; i++)
        {
            positions.onEntry(entry("name" + i, i + 1, 0));
        }
        assertTrue(positions.isFull());
        assertEquals(SavedPositions.MAX_NAMES, positions.size());
        assertEquals(0, positionOf(positions, "name" + SavedPositions.MAX_NAMES));
        positions.onEntry(entry("name0", 9, 0));
        assertEquals(9, positionOf(positions, "name0"));
    }

    @Test
    void theLeastPositionIsAmongThoseThatTheLogStillHas()
    {
        assertEquals(Long.MAX_VALUE, positions.leastFrom(1));
        positions.onEntry(entry("a", 10, 0));
        positions.onEntry(entry("b", 20, 0));
        assertEquals(10, positions.leastFrom(10));
        assertEquals(20, positions.leastFrom(11));
        assertEquals(Long.MAX_VALUE, positions.leastFrom(21));
    }

    @Test
    void aCopyReplacesWhatWasThere()
    {
        positions.onEntry(entry("a", 10, 3));
        positions.onEntry(entry("a name of " + "x".repeat(54), 20, 4));
        final SavedPositions other = new SavedPositions();
        other.onEntry(entry("gone", 1, 0));
        other.onEntry(entry("a", 11, 0));

        other.load(positions.copy());

        assertEquals(positions.digest(), other.digest());
        assertEquals(10, positionOf(other, "a"));
        assertEquals(0, positionOf(other, "gone"));
        other.load(LogState.EMPTY.positions());
        assertEquals(0, other.size());
    }

    @Test
    void bodiesFromTheWireAreChecked()
    {
        assertTrue(BatchDescriptor.isWellFormed(entry("x".repeat(64), 1, 0)));
        assertTrue(BatchDescriptor.isWellFormed(entry("x", 0, 0)));
        assertFalse(BatchDescriptor.isWellFormed(entry("x".repeat(65), 1, 0)));
        assertFalse(BatchDescriptor.isWellFormed(entry("", 1, 0)));
        assertFalse(BatchDescriptor.isWellFormed(entry("x", -1, 0)));
        assertFalse(BatchDescriptor.isWellFormed(entry("x", 1, 0).commandCount(1)));
        final Entry entry = entry("x", 1, 0);
        for (int length = 0; length < entry.length(); length++)
        {
            final Entry cut = entry("x", 1, 0);
            assertFalse(BatchDescriptor.isWellFormed(cut.body(cut.buffer(), 0, length)), "cut at " + length);
        }
    }
}
