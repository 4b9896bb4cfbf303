// SPDX-License-Identifier: Apache-2.0
package io.synod.machine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.ReplicatedStateMachine;
import io.synod.StateMachineFault;
import io.synod.feed.EntryReader;
import io.synod.protocol.Ballot;
import io.synod.protocol.ConfigException;
import io.synod.protocol.Entry;
import io.synod.protocol.EntryKind;
import io.synod.testkit.Entries;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A state machine that writes down what it is told, over a log of two entries with three commands each. */
final class ApplierTest
{
    private static final long BALLOT = Ballot.pack(1, 0);
    private static final long SESSION = 1;
    private static final UnsafeBuffer ANSWER = new UnsafeBuffer(new byte[8]);

    private final List<Entry> log = new ArrayList<>();
    private final List<String> told = new ArrayList<>();
    private final LimitedReplies answers =
        new LimitedReplies((sessionId, requestId, sequence, text) -> told.add("answer " + requestId));
    private final Machine machine = new Machine();
    private DigestHistory digests;
    private Applier applier;

    @TempDir
    private Path directory;

    /** Sets a timer with each command, for the time of that command. */
    private final class Machine implements ReplicatedStateMachine
    {
        private Timers clock;
        private Reply kept;
        private int answersPerCommand = 1;
        private long poison;
        private long poisonTimer;
        private boolean isShort;
        private boolean isUnreadable;
        private Runnable inTimer = () -> {};

        @Override
        public void onStart(final Timers timers)
        {
            clock = timers;
        }

        @Override
        public boolean isShort(final Command command)
        {
            if (isUnreadable)
            {
                throw new StackOverflowError("cannot read this");
            }
            return isShort;
        }

        @Override
        public void onCommand(final Command command, final Reply reply)
        {
            if (command.sequence() == poison)
            {
                throw new IllegalArgumentException("cannot read this");
            }
            told.add("command " + command.sequence());
            clock.schedule(command.sequence(), command.timeNs());
            kept = reply;
            for (int i = 0; i < answersPerCommand; i++)
            {
                reply.reply(ANSWER, 0, 8);
            }
        }

        @Override
        public void onRestored(final long timeNs)
        {
            told.add("restored at " + timeNs);
        }

        @Override
        public void onTimer(final long timerId, final long timeNs)
        {
            if (timerId == poisonTimer)
            {
                throw new IllegalArgumentException("no such timer");
            }
            told.add("timer " + timerId);
            inTimer.run();
            if (answersPerCommand == 0)
            {
                kept.reply(ANSWER, 0, 8);
            }
        }
    }

    @BeforeEach
    void start()
    {
        log.clear();
        log.add(Entries.batch(1, BALLOT, 1, SESSION, 1, 2, 3).timeNs(100));
        log.add(Entries.batch(2, BALLOT, 4, SESSION, 4, 5, 6).timeNs(200));
        applier = newApplier();
    }

    private Applier newApplier()
    {
        digests = new DigestHistory();
        final EntryReader reader = (slot, into) ->
        {
            final Entry entry = log.get((int)slot - 1);
            into.slot(slot)
                .kind(entry.kind())
                .timeNs(entry.timeNs())
                .firstSequence(entry.firstSequence())
                .body(entry.buffer(), entry.offset(), entry.length());
            return true;
        };
        return new Applier(reader, machine, answers, digests, SkipList.read(directory), new AnswerCache(8));
    }

    @Test
    void workIsShortIfThereAreFewShortCommandsAndNoTimer()
    {
        assertFalse(applier.isShort(2), "the machine says nothing");
        machine.isShort = true;
        assertTrue(applier.isShort(2));
        machine.isUnreadable = true;
        assertFalse(applier.isShort(2), "onCommand throws it, and can say at which command");
        machine.isUnreadable = false;

        applier.work(2, 1);
        assertFalse(applier.isShort(2), "the timers of the first entry are due at the second one");
        applier.work(2, 1);
        assertFalse(applier.isShort(2), "nothing is left");

        log.set(0, Entries.batch(1, BALLOT, 1, SESSION, LongStream.rangeClosed(1, 100).toArray()).timeNs(100));
        assertFalse(newApplier().isShort(1), "100 commands");
    }

    @Test
    void waitsBetweenTwoCommandsUntilThereIsRoomForAnswers()
    {
        answers.room = 2;
        assertEquals(0, applier.work(1, 10));
        assertEquals(List.of("command 1", "answer 1", "command 2", "answer 2"), told);
        assertEquals(0, applier.appliedThrough());
        assertEquals(0, applier.work(1, 10));

        answers.room = 2;
        assertEquals(1, applier.work(1, 10));
        assertEquals(List.of("command 3", "answer 3"), told.subList(4, 6));
        assertEquals(1, applier.appliedThrough());
    }

    @Test
    void whereItHadToWaitChangesNothingOfWhenTimersFire()
    {
        // given: what is told to one that never has to wait
        applier.work(2, 10);
        final List<String> expected = List.copyOf(told);
        told.clear();
        applier = newApplier();

        // when: there is room for one answer at a time
        for (int i = 0; i < 20; i++)
        {
            answers.room = 1;
            applier.work(2, 10);
        }

        // then
        assertEquals(expected, told);
        assertEquals("timer 1", told.get(6), "those of an entry come with the next one");
        assertEquals(2, applier.appliedThrough());
    }

    @Test
    void machineHearsOfARestoreBeforeTheTimersThatAreDueSince()
    {
        machine.isShort = true;
        log.set(1, new Entry().slot(2).kind(EntryKind.RESTORED).timeNs(200).firstSequence(4));
        applier.work(1, 1);
        told.clear();

        assertFalse(applier.isShort(2), "a machine may need long for that");
        applier.work(2, 1);

        assertEquals(List.of("restored at 200", "timer 1", "timer 2", "timer 3"), told);
    }

    @Test
    void stopsForASnapshotOnlyBetweenTwoEntries()
    {
        answers.room = 2;
        applier.work(2, 10);
        applier.stopAfter(0);
        assertFalse(applier.isStopped(), "one command of the first entry is left");

        answers.room = 10;
        assertEquals(1, applier.work(2, 10));
        assertTrue(applier.isStopped());
        assertEquals(0, applier.work(2, 10));

        applier.stopAfter(Long.MAX_VALUE);
        assertEquals(1, applier.work(2, 10));
    }

    @Test
    void refusesASecondAnswerToACommand()
    {
        machine.answersPerCommand = 2;

        final StateMachineFault fault = assertThrows(StateMachineFault.class, () -> applier.work(1, 1));

        assertEquals("command 1 already has a reply: call reply at most once per command",
            fault.getCause().getMessage());
    }

    @Test
    void refusesAnAnswerThatWasKeptForLater()
    {
        machine.answersPerCommand = 0;
        applier.work(1, 1);

        assertThrows(IllegalStateException.class, () -> machine.kept.reply(ANSWER, 0, 8));
        final Throwable refusal = assertThrows(StateMachineFault.class, () -> applier.work(2, 1)).getCause();

        assertTrue(refusal.getMessage().startsWith("no command is being applied"), refusal.getMessage());
        assertEquals("timer 1", told.get(told.size() - 1));
    }

    @Test
    void timeIsNotDueBeforeAllThatIsDecidedIsApplied()
    {
        assertEquals(Long.MAX_VALUE, applier.awaitedTimeNs(0), "no timer");
        applier.work(1, 1);

        assertEquals(Long.MAX_VALUE, applier.awaitedTimeNs(2), "the next entry may bring it");
        assertEquals(100, applier.awaitedTimeNs(1));
    }

    @Test
    void whatTheMachineThrowsNamesTheCommandAndWhatToDo()
    {
        machine.poison = 2;

        final StateMachineFault fault = assertThrows(StateMachineFault.class, () -> applier.work(2, 10));

        assertEquals(2, fault.sequence());
        assertInstanceOf(IllegalArgumentException.class, fault.getCause());
        assertTrue(fault.getMessage().contains("cannot read this at command 2. "), fault::getMessage);
        assertTrue(fault.getMessage().contains("run 'synod skip 2'"), fault::getMessage);
    }

    @Test
    void aSkippedCommandAndASkippedTimerDoNotReachTheMachine() throws IOException
    {
        // given: both stop it, the timer in the second entry
        machine.poison = 2;
        machine.poisonTimer = 1;
        Files.writeString(directory.resolve("skipped"), "# cannot be read\n2\n");
        applier = newApplier();
        final StateMachineFault fault = assertThrows(StateMachineFault.class, () -> applier.work(2, 10));
        assertEquals(3, fault.sequence());
        assertTrue(fault.getMessage().contains("'timer 1 at 200'"), fault::getMessage);

        // when
        Files.writeString(directory.resolve("skipped"), "2\n\ntimer 1 at 200\n");
        told.clear();
        applier = newApplier();
        applier.work(2, 10);

        // then: all the rest does
        assertEquals(List.of("command 1", "answer 1", "command 3", "answer 3", "timer 3",
            "command 4", "answer 4", "command 5", "answer 5", "command 6", "answer 6"), told);
    }

    @Test
    void whatIsSkippedShowsInTheDigestsFromThereOn() throws IOException
    {
        applier.work(2, 10);
        final DigestHistory whole = digests;
        Files.writeString(directory.resolve("skipped"), "2");
        applier = newApplier();
        applier.work(2, 10);

        assertEquals(whole.digest(1), digests.digest(1));
        for (long sequence = 2; sequence <= 6; sequence++)
        {
            assertNotEquals(whole.digest(sequence), digests.digest(sequence));
        }
    }

    @Test
    void aLineThatSaysNothingIsRefused() throws IOException
    {
        Files.writeString(directory.resolve("skipped"), "17\nthe last one\n");

        final ConfigException refusal = assertThrows(ConfigException.class, () -> SkipList.read(directory));

        assertTrue(refusal.getMessage().contains("line 2: 'the last one' must be"), refusal::getMessage);
    }

    @Test
    void aBurstOfTimersMakesProgressButATimerThatReschedulesItselfDoesNot()
    {
        final List<Long> progress = new ArrayList<>();
        machine.inTimer = () ->
        {
            progress.add(applier.calls().progress());
            if (progress.size() < 10)
            {
                machine.clock.schedule(99, 200);
            }
        };
        applier.work(2, 2);
        assertEquals(4, progress.subList(0, 4).stream().distinct().count());
        assertEquals(progress.get(3), progress.get(9));
    }
}
