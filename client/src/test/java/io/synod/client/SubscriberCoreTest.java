// SPDX-License-Identifier: Apache-2.0
package io.synod.client;

import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.synod.protocol.Entry;
import io.synod.testkit.Entries;
import io.synod.transport.client.MemberState;
import io.synod.transport.client.Refusals;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A client's side of a subscription, given by the test what members would send. */
final class SubscriberCoreTest
{
    private static final Entry FIRST = Entries.batch(2, 256, 1, 1, 1, 2);
    private static final Entry SECOND = Entries.batch(3, 256, 3, 1, 3, 4);
    private static final int ALL = 100;
    private static final long TIMEOUT_NS = ClientTimes.defaults().memberTimeoutNs();

    private final Said said = new Said();
    private final List<Long> read = new ArrayList<>();
    private final SubscriberCore core = new SubscriberCore(said, ClientTimes.defaults(), 1,
        (sequence, timeNs, sessionId, buffer, offset, length) -> read.add(sequence), 0);
    private long nowNs;

    private static EntryPart whole(final Entry entry)
    {
        return new EntryPart(entry, 0, entry.length());
    }

    private static EntryPart head(final Entry entry)
    {
        return new EntryPart(entry, 0, 16);
    }

    private static EntryPart tail(final Entry entry)
    {
        return new EntryPart(entry, 16, entry.length() - 16);
    }

    private void pass(final long durationNs, final int room)
    {
        nowNs += durationNs;
        core.onTime(nowNs, room);
        core.work();
    }

    private void serve(final int memberId)
    {
        core.onMemberState(memberId, new MemberState().leader(256, false).limits(1, 64, 4).log(1, 0, false));
    }

    @BeforeEach
    void subscribes()
    {
        pass(1, ALL);
        serve(0);
        serve(1);
        pass(1, ALL);
        assertEquals(List.of("0: subscribe 1 from 1"), said.take());
    }

    @Test
    void readsOneAfterTheOtherAndNoneTwice()
    {
        assertTrue(core.onCommands(0, 1, whole(FIRST)));
        assertTrue(core.onCommands(0, 1, whole(FIRST)));
        assertTrue(core.onCommands(0, 1, whole(SECOND)));

        assertEquals(List.of(1L, 2L, 3L, 4L), read);
    }

    @Test
    void endsWhenANewClusterIsAtTheSameAddresses()
    {
        final MemberState state = new MemberState().leader(256, false).limits(1, 64, 4).log(1, 0, false);
        core.onMemberState(0, state.formation(5));
        core.onCommands(0, 1, whole(FIRST));
        assertFalse(core.isReplaced());

        core.onMemberState(1, state.formation(6));

        assertTrue(core.isReplaced());
        assertTrue(core.onCommands(0, 1, whole(SECOND)));
        assertEquals(List.of(1L, 2L), read);
    }

    @Test
    void aFrameForWhichThereIsNoRoomComesAgain()
    {
        pass(1, 1);
        assertFalse(core.onCommands(0, 1, whole(FIRST)));
        pass(1, 1);
        assertTrue(core.onCommands(0, 1, whole(FIRST)));

        assertEquals(List.of(1L, 2L), read);
    }

    /** Lets half a member timeout pass, after which the members report that command 100 is decided. */
    private void passWithCommandsDue(final int... memberIds)
    {
        nowNs += TIMEOUT_NS / 2;
        core.onTime(nowNs, ALL);
        for (final int memberId : memberIds)
        {
            core.onMemberState(memberId, new MemberState().leader(256, false).limits(1, 64, 4).log(100, 100, false));
        }
        core.work();
    }

    @Test
    void staysWithAMemberWhoseMessageTakesManyTimeouts()
    {
        for (int i = 0; i < 20; i++)
        {
            said.datagrams[0]++;
            // Every other datagram follows a lost one.
            said.commandBytes[0] += i % 2 * 1000L;
            passWithCommandsDue(1);
        }

        assertEquals(List.of(), said.take());
    }

    @Test
    void leavesADeadMemberAfterOneTimeoutAlthoughEarlierCommandsWereLate()
    {
        for (int attempt = 1; attempt <= 5; attempt++)
        {
            final int paused = (attempt - 1) % 2;
            passWithCommandsDue(1 - paused);
            assertEquals(0, newAttempts());
            passWithCommandsDue(1 - paused);
            assertEquals(1, newAttempts(), "attempt " + attempt);

            serve(paused);
            core.onCommands(paused, attempt, whole(FIRST));
        }
    }

    @Test
    void isStalledOnlyWhileCommandsAreDueAndNothingOfThemArrives()
    {
        pass(60 * TIMEOUT_NS, ALL);
        for (int i = 0; i <= 20; i++)
        {
            assertFalse(core.isStalled());
            passWithCommandsDue(0, 1);
        }
        assertTrue(core.isStalled(), "although it has moved between the members");

        core.onCommands(0, 1, head(FIRST));
        core.work();
        assertFalse(core.isStalled());
        pass(60 * TIMEOUT_NS, ALL);
        assertFalse(core.isStalled(), "the application may have been busy");
    }

    private long newAttempts()
    {
        return said.take().stream().filter(line -> line.contains(" subscribe")).count();
    }

    @Test
    void datagramsOfAnotherMemberDoNotKeepADeadOneAlive()
    {
        for (int i = 0; i < 2; i++)
        {
            said.datagrams[1]++;
            said.commandBytes[1] += 1000;
            passWithCommandsDue(0, 1);
        }

        assertEquals(List.of("1: subscribe 2 from 1"), said.take());
    }

    @Test
    void leavesAMemberThatRunsButSendsNoCommandsAlthoughSomeAreDue()
    {
        for (int i = 0; i < 4; i++)
        {
            assertEquals(List.of(), said.take());
            said.datagrams[0]++;
            passWithCommandsDue(0, 1);
            core.onFeedState(0, 1, 1, Refusals.NONE);
        }

        assertEquals(List.of("1: subscribe 2 from 1"), said.take());
    }

    @Test
    void theFirstCommandAfterALongIdleTimeIsNotOverdue()
    {
        for (int i = 0; i < 20; i++)
        {
            serve(1);
            said.datagrams[0]++;
            core.onFeedState(0, 1, 1, Refusals.NONE);
            pass(TIMEOUT_NS / 2, ALL);
        }
        said.datagrams[0]++;
        passWithCommandsDue(0, 1);

        assertEquals(List.of(), said.take());
    }

    @Test
    void waitsBehindOtherSubscriptionsOnlyForWhatAStreamCanHold()
    {
        int halfTimeouts = 0;
        while (newAttempts() == 0 && ++halfTimeouts < 100)
        {
            said.commandBytes[0] += FeedWatch.MAX_BYTES_AHEAD / 16;
            passWithCommandsDue(0, 1);
        }

        assertEquals(16 + 4, halfTimeouts);
    }

    @Test
    void usesWhatWasStillOnItsWayWhenItLeftAMember()
    {
        core.onCommands(0, 1, head(FIRST));
        passWithCommandsDue(1);
        passWithCommandsDue(1);
        assertEquals(List.of("1: subscribe 2 from 1"), said.take());

        core.onCommands(0, 1, tail(FIRST));
        core.onCommands(0, 1, head(SECOND));
        assertEquals(List.of(1L, 2L), read);
        for (final EntryPart part : List.of(head(FIRST), tail(FIRST), head(SECOND), tail(SECOND)))
        {
            assertTrue(core.onCommands(1, 2, part));
        }
        core.work();

        assertEquals(List.of(1L, 2L, 3L, 4L), read);
        assertEquals(List.of("0: unsubscribe 1"), said.take());
    }

    @Test
    void staysWithAMemberWhoseCommandsDelayItsResponses()
    {
        for (final EntryPart part : List.of(head(FIRST), tail(FIRST), head(SECOND), tail(SECOND)))
        {
            pass(ClientTimes.defaults().memberTimeoutNs() / 2, ALL);
            serve(1);
            core.onCommands(0, 1, part);
        }

        assertEquals(List.of(1L, 2L, 3L, 4L), read);
    }

    @Test
    void putsPartsTogether()
    {
        assertTrue(core.onCommands(0, 1, head(FIRST)));
        assertTrue(core.onCommands(0, 1, tail(FIRST)));

        assertEquals(List.of(1L, 2L), read);
    }

    @Test
    void partsOfTwoEntriesAreNotOne()
    {
        core.onCommands(0, 1, head(FIRST));
        core.onCommands(0, 1, tail(SECOND));
        assertEquals(List.of(), read);

        pass(1, ALL);
        assertEquals(List.of("0: subscribe 2 from 1"), said.take());
    }

    @Test
    void aPartBehindALostOneIsNotPutInItsPlace()
    {
        core.onCommands(0, 1, head(FIRST));
        core.onCommands(0, 1, new EntryPart(FIRST, 40, FIRST.length() - 40));
        assertEquals(List.of(), read);

        pass(1, ALL);
        assertEquals(List.of("0: subscribe 2 from 1"), said.take());
    }

    @Test
    void aGapIsAskedForAnewAndTheOldSubscriptionIsEnded()
    {
        core.onCommands(0, 1, whole(SECOND));
        pass(1, ALL);
        assertEquals(List.of("0: subscribe 2 from 1"), said.take());

        core.onCommands(0, 1, whole(SECOND));
        core.onCommands(0, 2, whole(FIRST));
        pass(1, ALL);

        assertEquals(List.of(1L, 2L), read);
        assertEquals(List.of("0: unsubscribe 1"), said.take());
    }

    @Test
    void goesToAnotherMemberWhenItsOwnIsSilent()
    {
        core.onCommands(0, 1, whole(FIRST));
        nowNs += ClientTimes.defaults().memberTimeoutNs();
        core.onTime(nowNs, ALL);
        serve(1);
        core.work();

        assertEquals(List.of("1: subscribe 2 from 3"), said.take());
    }

    /** Of many at once on a slow machine most gave up again and again, and each time had more to read first. */
    @Test
    void waitsForItsTurnBehindWhatWasSentForAnEarlierAttempt()
    {
        core.onCommands(0, 1, whole(SECOND));
        pass(1, ALL);
        assertEquals(List.of("0: subscribe 2 from 1"), said.take());

        for (int i = 0; i < 10; i++)
        {
            pass(ClientTimes.defaults().memberTimeoutNs() / 2, ALL);
            serve(0);
            core.onCommands(0, 1, whole(SECOND));
        }
        assertEquals(List.of(), said.take().stream().filter(line -> line.contains(" subscribe")).toList());
        core.onCommands(0, 2, whole(FIRST));

        assertEquals(List.of(1L, 2L), read);
    }

    @Test
    void trimmingKeepsAnEntryUntilItIsDelivered()
    {
        core.onCommands(0, 1, head(FIRST));
        core.trim();
        pass(1, 1);
        assertFalse(core.onCommands(0, 1, tail(FIRST)));
        core.trim();
        pass(1, ALL);
        core.onCommands(0, 1, tail(FIRST));
        core.trim();
        core.onCommands(0, 1, head(SECOND));
        core.onCommands(0, 1, tail(SECOND));

        assertEquals(List.of(1L, 2L, 3L, 4L), read);
    }
}
