// SPDX-License-Identifier: Apache-2.0
package io.synod.machines;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Random;

import bank.Bank;
import bank.Requests;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.synod.ReplicatedStateMachine;
import io.synod.machines.refusal.NoMachine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class StateMachinesTest
{
    private static final MachineName BANK = MachineName.of("bank");
    private static final MachineName EARLY = MachineName.of("early");
    private static final MachineName LATE = MachineName.of("late");
    private static final long SECOND = 1_000_000_000L;

    private static StateMachines all()
    {
        return new StateMachines().add("late", new Alarm()).add("bank", new Bank()).add("early", new Alarm());
    }

    private static long number(final byte[] answer)
    {
        return Requests.number(answer);
    }

    private static byte[] draw(final Random random)
    {
        final MachineName alarm = random.nextBoolean() ? EARLY : LATE;
        return switch (random.nextInt(4))
        {
            case 0 -> alarm.address(Alarm.cancel(random.nextInt(9)));
            case 1, 2 -> alarm.address(Alarm.in(random.nextInt(9), random.nextInt(30)));
            default -> BANK.address(Requests.randomTransfer(random));
        };
    }

    @Test
    void eachMachineGetsItsOwnCommandsAndQueries()
    {
        final TestHost host = new TestHost(all());
        assertEquals(70, number(host.apply(BANK.address(Requests.transfer(0, 1, 30)), 0)));
        assertEquals(0, number(host.apply(LATE.address(Alarm.in(1, SECOND)), 0)));

        assertEquals(130, number(host.ask(BANK.address(Requests.balance(1)))));
        assertEquals(0, number(host.ask(LATE.address(new byte[0]))));
    }

    @Test
    void eachMachineSaysWhichOfItsCommandsAreShort()
    {
        final TestHost host = new TestHost(new StateMachines().add("late", new Alarm()).add("bank", new Bank()
        {
            @Override
            public boolean isShort(final Command command)
            {
                return command.buffer().getInt(command.offset()) == 0;
            }
        }));
        assertTrue(host.isShort(BANK.address(Requests.transfer(0, 1, 30))));
        assertFalse(host.isShort(BANK.address(Requests.transfer(1, 0, 30))));
        assertFalse(host.isShort(LATE.address(Alarm.in(1, SECOND))));
        assertTrue(host.isShort(EARLY.address(Alarm.in(1, SECOND))), "nobody has this name");
    }

    @Test
    void timersWithTheSameIdAreApart()
    {
        final TestHost host = new TestHost(all());
        for (final long timerId : new long[] {7, Long.MIN_VALUE, -1, 0})
        {
            host.apply(EARLY.address(Alarm.in(timerId, SECOND)), 0);
            host.apply(LATE.address(Alarm.in(timerId, 3 * SECOND)), 0);
        }
        host.apply(LATE.address(Alarm.in(7, 4 * SECOND)), 0);
        assertEquals(8, host.timerCount(), "one is set anew");

        host.passTime(2 * SECOND);
        assertEquals(4, number(host.ask(EARLY.address(new byte[0]))));
        assertEquals(0, number(host.ask(LATE.address(new byte[0]))));
        host.apply(EARLY.address(Alarm.cancel(7)), 0);
        host.apply(LATE.address(Alarm.cancel(-1)), 0);
        host.passTime(3 * SECOND);
        assertEquals(4, number(host.ask(EARLY.address(new byte[0]))));
        assertEquals(3, number(host.ask(LATE.address(new byte[0]))));
    }

    /** New ones, and one that has another state and is restored again and again. */
    @Test
    void restoredMachinesGoOnAsThoseThatWroteTheSnapshot() throws IOException
    {
        final Random random = new Random(1);
        final TestHost first = new TestHost(all());
        final TestHost reused = new TestHost(all());
        for (int round = 0; round < 200; round++)
        {
            first.apply(draw(random), random.nextInt(20));
            first.passTime(random.nextInt(10));
            reused.apply(draw(random), random.nextInt(10));
            final TestHost.Saved saved = first.save();
            final TestHost fresh = new TestHost(all());
            fresh.restore(saved);
            reused.restore(saved);
            assertEquals(saved, fresh.save());
            assertEquals(saved, reused.save());
            for (int i = 0; i < 5; i++)
            {
                final byte[] command = draw(random);
                final long afterNs = random.nextInt(20);
                final long answer = number(first.apply(command, afterNs));
                assertEquals(answer, number(fresh.apply(command, afterNs)));
                assertEquals(answer, number(reused.apply(command, afterNs)));
                assertEquals(first.digest(), fresh.digest());
            }
            assertEquals(first.save(), fresh.save());
            assertEquals(first.save(), reused.save());
        }
    }

    /** Tells whether it knows that the cluster was restored. */
    private static final class Restored implements ReplicatedStateMachine
    {
        private long restoredNs;

        private byte[] bytes()
        {
            final UnsafeBuffer bytes = new UnsafeBuffer(new byte[Long.BYTES]);
            bytes.putLong(0, restoredNs);
            return bytes.byteArray();
        }

        @Override
        public void onRestored(final long timeNs)
        {
            restoredNs = timeNs;
        }

        @Override
        public void onCommand(final Command command, final Reply reply)
        {
            reply.reply(new UnsafeBuffer(bytes()), 0, Long.BYTES);
        }

        @Override
        public Snapshot snapshot()
        {
            final byte[] copy = bytes();
            return out -> out.write(copy);
        }

        @Override
        public void restore(final InputStream in) throws IOException
        {
            restoredNs = number(in.readNBytes(Long.BYTES));
        }
    }

    /** Some members may have got it only later: then the log tells them nothing. */
    @Test
    void machineWithoutCommandsHearsOfARestoreBeforeItsFirstOne() throws IOException
    {
        final StateMachines machines = new StateMachines().add("early", new Restored()).add("late", new Restored());
        final TestHost host = new TestHost(machines);
        assertEquals(0, number(host.apply(EARLY.address(new byte[0]), 0)));
        machines.onRestored(5);
        final TestHost.Saved saved = host.save();
        assertEquals(5, number(host.apply(LATE.address(new byte[0]), 0)));
        assertEquals(5, number(host.apply(EARLY.address(new byte[0]), 0)));

        final TestHost second = new TestHost(new StateMachines().add("late", new Restored())
            .add("early", new Restored()).add("third", new Restored()));
        second.restore(saved);
        assertEquals(5, number(second.apply(LATE.address(new byte[0]), 0)));
        assertEquals(5, number(second.apply(MachineName.of("third").address(new byte[0]), 0)));
    }

    @Test
    void onlyTheAnswersOfMachinesWithoutADigestAreCompared()
    {
        final ReplicatedStateMachine bare = (command, reply) -> {};
        final TestHost host = new TestHost(new MainMachine(bare).add("bank", new Bank()).add("early", bare));

        assertTrue(host.lacksDigest(new byte[1]));
        assertTrue(host.lacksDigest(EARLY.address(new byte[1])));
        assertFalse(host.lacksDigest(BANK.address(new byte[1])));
    }

    @Test
    void digestsShowADifferenceInAnyMachine()
    {
        final TestHost one = new TestHost(all());
        final TestHost other = new TestHost(all());
        one.apply(EARLY.address(Alarm.in(1, SECOND)), 0);
        other.apply(EARLY.address(Alarm.in(2, SECOND)), 0);
        assertEquals(one.digest(), other.digest(), "timers are Synod's");

        final byte[] command = BANK.address(Requests.transfer(0, 1, 30));
        one.apply(command, 2 * SECOND);
        other.apply(command, 2 * SECOND);
        assertNotEquals(one.digest(), other.digest(), "other timers were called");
        one.apply(command, 0);
        assertNotEquals(one.digest(), other.digest());
    }

    /** As when members are upgraded one after the other, and send each other snapshots. */
    @Test
    void aMachineMayComeInALaterRelease() throws IOException
    {
        final TestHost before = new TestHost(new StateMachines().add("bank", new Bank()));
        final TestHost after = new TestHost(all());
        final byte[] command = BANK.address(Requests.transfer(0, 1, 30));
        for (int i = 0; i < 3; i++)
        {
            before.apply(command, SECOND);
            after.restore(before.save());
            assertEquals(number(before.apply(command, 0)), number(after.apply(command, 0)));
            assertEquals(before.digest(), after.digest());
            before.restore(after.save());
            after.restore(after.save());
        }
        after.apply(EARLY.address(Alarm.in(1, SECOND)), 0);
        final IOException refusal = assertThrows(IOException.class, () -> after.restore(before.save()));
        assertTrue(refusal.getMessage().contains("no part for the state machine 'early'"), refusal::getMessage);
    }

    @Test
    void aMachineMayGoInALaterRelease() throws IOException
    {
        final TestHost before = new TestHost(all());
        before.apply(EARLY.address(Alarm.in(1, SECOND)), 0);
        before.apply(BANK.address(Requests.transfer(0, 1, 30)), SECOND);
        before.apply(LATE.address(Alarm.in(1, SECOND)), 0);
        final TestHost after =
            new TestHost(new StateMachines().add("bank", new Bank()).remove("early").remove("late"));
        after.restore(before.save());

        final byte[] command = BANK.address(Requests.transfer(0, 1, 30));
        assertEquals(40, number(after.apply(command, 0)));
        before.apply(command, 0);
        assertEquals(before.digest(), after.digest());
        after.passTime(2 * SECOND);
        assertEquals(0, after.timerCount(), "a timer that nobody knows is passed over");
    }

    @Test
    void whatIsForNobodyIsAnsweredWithARefusal()
    {
        final TestHost host = new TestHost(all());
        final byte[] lost = MachineName.of("bnak").address(new byte[3]);
        for (final byte[] answer : new byte[][] {host.apply(lost, 0), host.ask(lost)})
        {
            assertEquals("no state machine is named 'bnak': add it to the StateMachines of each member, or correct " +
                "the name", NoMachine.textOf(answer));
        }
        assertTrue(NoMachine.textOf(host.apply(new byte[8], 0)).contains("0x0000000000000000"));
        assertTrue(NoMachine.textOf(host.apply(new byte[7], 0)).startsWith("7 bytes are too short"));
        assertNull(NoMachine.textOf(host.ask(BANK.address(new byte[0]))));
    }

    @Test
    void namesAreCheckedAtOnce()
    {
        for (final String bad : new String[] {"", "ninechars", "a b", "b\u00e4nk", "a\0"})
        {
            assertThrows(IllegalArgumentException.class, () -> MachineName.of(bad), bad);
        }
        final StateMachines machines = all();
        assertThrows(IllegalArgumentException.class, () -> machines.add("bank", new Bank()));
        assertEquals(100, number(new TestHost(machines).ask(BANK.address(Requests.balance(0)))));
        assertThrows(IllegalStateException.class, () -> machines.add("other", new Bank()));
    }

    @Test
    void thereIsNoSnapshotIfOneMachineTakesNone() throws IOException
    {
        final Blob blob = new Blob(1, 1);
        assertNull(new TestHost(new StateMachines().add("blob", blob).add("none", (command, reply) ->
        {
        })).save());
        assertEquals(1, blob.closed);

        final TestHost cannotRestore =
            new TestHost(new StateMachines().add("blob", blob).add("half", new HalfMachine()));
        assertThrows(UnsupportedOperationException.class, cannotRestore::save);
        assertEquals(2, blob.closed);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 511, PartOutput.CHUNK_LENGTH - 1, PartOutput.CHUNK_LENGTH, PartOutput.CHUNK_LENGTH + 1,
        1_000_000})
    void partsHaveAnyLengthAndComeInAnyPieces(final int length) throws IOException
    {
        final Blob small = new Blob(length, 7);
        final TestHost.Saved saved = new TestHost(new StateMachines().add("x", small).add("y", new Bank())).save();
        final Blob large = new Blob(length, 100_000);
        assertEquals(saved, new TestHost(new StateMachines().add("x", large).add("y", new Bank())).save());
        assertEquals(1, small.closed);

        final Blob restored = new Blob(0, 1);
        new TestHost(new StateMachines().add("x", restored).add("y", new Bank())).restore(saved);
        assertEquals(small.content, restored.content);
        restored.isHasty = true;
        final TestHost hasty = new TestHost(new StateMachines().add("x", restored).add("y", new Bank()));
        if (length > 1)
        {
            assertThrows(IOException.class, () -> hasty.restore(saved));
        }
    }

    @Test
    void commandsWaitForASnapshotIfOneMachineWantsIt()
    {
        final Blob blob = new Blob(1, 1);
        final StateMachines machines = new StateMachines().add("blob", blob).add("bank", new Bank());
        assertEquals(0, new TestHost(machines).timerCount());
        assertTrue(machines.snapshot().isFrozen());
        blob.isFrozen = false;
        assertFalse(machines.snapshot().isFrozen());
    }

    @Test
    void aSnapshotOfASingleMachineIsRefused()
    {
        final TestHost host = new TestHost(all());
        final IOException refusal =
            assertThrows(IOException.class, () -> host.restore(new TestHost(new Bank()).save()));
        assertTrue(refusal.getMessage().contains("by a single state machine"), refusal::getMessage);
    }

    /** Some bytes, written and read in pieces. */
    private static final class Blob implements ReplicatedStateMachine
    {
        private final int piece;
        private String content;
        private boolean isFrozen = true;
        private boolean isHasty;
        private int closed;

        private Blob(final int length, final int piece)
        {
            this.piece = piece;
            content = "0123456789abc".repeat(length / 13 + 1).substring(0, length);
        }

        @Override
        public void onCommand(final Command command, final Reply reply)
        {
            // Its state is given.
        }

        @Override
        public Snapshot snapshot()
        {
            final byte[] bytes = content.getBytes(StandardCharsets.US_ASCII);
            return new Snapshot()
            {
                @Override
                public void writeTo(final OutputStream out) throws IOException
                {
                    for (int at = 0; at < bytes.length; at += piece)
                    {
                        out.write(bytes, at, Math.min(piece, bytes.length - at));
                    }
                    out.close();
                }

                @Override
                public boolean isFrozen()
                {
                    return isFrozen;
                }

                @Override
                public void close()
                {
                    closed++;
                }
            };
        }

        @Override
        public void restore(final InputStream in) throws IOException
        {
            content = isHasty ? Character.toString(in.read()) :
                new String(in.readAllBytes(), StandardCharsets.US_ASCII);
        }
    }

    /** Writes what it cannot read. */
    private static final class HalfMachine implements ReplicatedStateMachine
    {
        @Override
        public void onCommand(final Command command, final Reply reply)
        {
            // It is asked for snapshots only.
        }

        @Override
        public Snapshot snapshot()
        {
            return out -> out.write(1);
        }
    }
}
