// SPDX-License-Identifier: Apache-2.0
package io.synod.machines;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

import bank.Bank;
import bank.Requests;
import org.junit.jupiter.api.Test;

import io.synod.ReplicatedStateMachine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

class MainMachineTest
{
    private static final long SECOND = 1_000_000_000L;
    private static final MachineName BANK = MachineName.of("bank");
    private static final MachineName ALARM = MachineName.of("alarm");

    private final TestHost alone = new TestHost(new Alarm());
    private final TestHost together = together();

    private static TestHost together()
    {
        return new TestHost(new MainMachine(new Alarm()).add("bank", new Bank()).add("alarm", new Alarm()));
    }

    private static long number(final byte[] answer)
    {
        return Requests.number(answer);
    }

    @Test
    void withoutCommandsForOthersAllIsAsIfTheyWereNotThere() throws IOException
    {
        for (final TestHost host : new TestHost[]{alone, together})
        {
            host.apply(Alarm.in(1, SECOND), 0);
            host.apply(Alarm.in(2, 3 * SECOND), 2 * SECOND);
        }
        assertEquals(1, number(together.ask(new byte[0])));
        assertEquals(alone.digest(), together.digest());
        assertEquals(alone.save(), together.save());

        // Members that had only the main machine get others later.
        final TestHost later = together();
        later.restore(alone.save());
        later.passTime(4 * SECOND);
        assertEquals(2, number(later.ask(new byte[0])));
        assertEquals(70, number(later.apply(BANK.address(Requests.transfer(0, 1, 30)), 0)));
    }

    private static final class Forgetful implements ReplicatedStateMachine
    {
        private final List<Long> skipped = new ArrayList<>();
        private Timers timers;

        @Override
        public void onStart(final Timers logTimers)
        {
            timers = logTimers;
        }

        @Override
        public void onCommand(final Command command, final Reply reply)
        {
            timers.schedule(command.sequence(), SECOND);
        }

        @Override
        public boolean onTimerSkipped(final long timerId)
        {
            return skipped.add(timerId);
        }
    }

    @Test
    void aSkippedTimerReachesItsMachineUnderItsOwnId()
    {
        final Forgetful main = new Forgetful();
        final Forgetful named = new Forgetful();
        final TestHost host = new TestHost(new MainMachine(main).add("bank", new Bank()).add("alarm", named));
        host.apply(new byte[1], 0);
        host.apply(ALARM.address(new byte[1]), 0);
        host.skipTimers();
        assertEquals(List.of(1L), main.skipped);
        assertEquals(List.of(2L), named.skipped);
    }

    @Test
    void eachHasItsOwnCommandsTimersAndPartOfTheSnapshot() throws IOException
    {
        together.apply(Alarm.in(1, SECOND), 0);
        together.apply(ALARM.address(Alarm.in(1, 5 * SECOND)), 0);
        together.apply(BANK.address(Requests.transfer(0, 1, 30)), 2 * SECOND);
        assertEquals(1, number(together.ask(new byte[0])));
        assertEquals(0, number(together.ask(ALARM.address(new byte[0]))));

        final TestHost restored = together();
        restored.restore(together.save());
        assertEquals(together.save(), restored.save());
        restored.passTime(4 * SECOND);
        assertEquals(1, number(restored.ask(new byte[0])));
        assertEquals(1, number(restored.ask(ALARM.address(new byte[0]))));
        assertEquals(70, number(restored.ask(BANK.address(Requests.balance(0)))));
        assertNotEquals(together.digest(), restored.digest());
    }
}
