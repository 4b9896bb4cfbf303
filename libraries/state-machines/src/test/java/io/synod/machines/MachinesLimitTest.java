// SPDX-License-Identifier: Apache-2.0
package io.synod.machines;

import java.nio.charset.StandardCharsets;
import java.util.List;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import io.synod.ReplicatedStateMachine;
import io.synod.StateLimit;
import io.synod.StateTable;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

/** How the limits of several machines work together. */
class MachinesLimitTest
{
    private static final long HEAP = 1_000;
    private static final byte[] COMMAND = {1, 2, 3};

    private final Part main = new Part("main");
    private final Part named = new Part("named");
    private final MainMachine both = new MainMachine(main).add("named", named);
    private final StateLimit limit = both.limit();

    private static byte[] bytes(final String text)
    {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    /** Refuses everything, and wants its own name in the log. */
    private static final class Part implements ReplicatedStateMachine, StateLimit
    {
        private final String text;
        private long size;
        private long heap;
        private long others;
        private int refusedLength;

        private Part(final String text)
        {
            this.text = text;
        }

        @Override
        public void onCommand(final Command command, final Reply reply)
        {
            // Nobody asks what it is good for.
        }

        @Override
        public StateLimit limit()
        {
            return this;
        }

        @Override
        public List<StateTable> tables()
        {
            return List.of(new StateTable(text, List.of(), List.of(), ""));
        }

        @Override
        public void onStart(final int memberId, final long heapBytes)
        {
            heap = heapBytes;
        }

        @Override
        public long heapBytes()
        {
            return size;
        }

        @Override
        public void onOthersHeap(final long othersBytes)
        {
            others = othersBytes;
        }

        @Override
        public DirectBuffer refusalOf(final DirectBuffer buffer, final int offset, final int length)
        {
            refusedLength = length;
            return new UnsafeBuffer(bytes(text));
        }

        @Override
        public byte[] ownCommand()
        {
            return bytes(text);
        }

        @Override
        public String alarm()
        {
            return others + size < heap ? null : text + " is full";
        }
    }

    private byte[] refusalOf(final byte[] command)
    {
        final DirectBuffer refusal = limit.refusalOf(new UnsafeBuffer(command), 0, command.length);
        final byte[] bytes = new byte[refusal.capacity()];
        refusal.getBytes(0, bytes);
        return bytes;
    }

    @Test
    void eachMayTakeWhatTheOthersLeave()
    {
        limit.onStart(0, HEAP);
        assertEquals(HEAP, main.heap);
        assertEquals(HEAP, named.heap);
        main.size = HEAP - 1;
        assertNull(limit.alarm());
        named.size = 1;
        assertEquals("named is full", limit.alarm());
        assertEquals(HEAP - 1, named.others);
        refusalOf(COMMAND);
        assertEquals(1, main.others);
    }

    @Test
    void oneThatDoesNotKnowItsSizeHasAnEqualPart()
    {
        main.size = -1;
        limit.onStart(0, HEAP);
        assertEquals(HEAP / 2, main.heap);
        assertEquals(HEAP / 2, named.heap);
        named.size = 7;
        assertNull(limit.alarm());
        assertEquals(0, main.others);
    }

    @Test
    void eachRefusesItsOwnCommands()
    {
        assertArrayEquals(bytes("main"), refusalOf(COMMAND));
        assertEquals(COMMAND.length, main.refusedLength);
        assertArrayEquals(MachineName.of("named").address(bytes("named")),
            refusalOf(MachineName.of("named").address(COMMAND)));
        assertEquals(COMMAND.length, named.refusedLength);
    }

    @Test
    void aMachineWithoutCommandsWantsNoneInTheLog()
    {
        final StateMachines machines = new StateMachines().add("named", named);
        final TestHost host = new TestHost(machines);
        assertNull(machines.limit().ownCommand());
        host.apply(MachineName.of("named").address(COMMAND), 0);
        assertArrayEquals(MachineName.of("named").address(bytes("named")), machines.limit().ownCommand());
        assertArrayEquals(bytes("main"), limit.ownCommand());
    }

    @Test
    void allShowTheirTables()
    {
        assertEquals(List.of("main", "named: named"), both.tables().stream().map(StateTable::title).toList());
    }
}
