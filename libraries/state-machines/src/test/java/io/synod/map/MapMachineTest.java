// SPDX-License-Identifier: Apache-2.0
package io.synod.map;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.ReplicatedStateMachine;
import io.synod.machines.DirectLog;
import io.synod.simulation.Simulation;
import io.synod.simulation.TestSeeds;
import io.synod.testkit.LongForm;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

@Tag("long-rest")
class MapMachineTest
{
    private static final int SEEDS = LongForm.count(3, 200);
    private static final int KEYS = 20;
    /** Full with some of the keys. */
    private static final long SMALL = 600;
    /** From here on the table has twice as many segments. */
    private static final long LARGE = 9 << 20;

    private static byte[] key(final Random random)
    {
        return new byte[] {(byte)random.nextInt(KEYS)};
    }

    /** Null now and then. */
    private static byte[] value(final Random random)
    {
        return random.nextInt(4) == 0 ? null : new byte[random.nextInt(4) == 0 ? 60 : random.nextInt(3)];
    }

    private static byte[] command(final Random random)
    {
        switch (random.nextInt(16))
        {
            case 0:
                return Message.ofNumbers(Message.RESIZE, random.nextBoolean() ? SMALL : LARGE);
            case 1:
                final byte[] broken = Message.of(Message.SET, Arrays.asList(key(random), value(random)));
                broken[random.nextInt(broken.length)] = (byte)random.nextInt();
                return Arrays.copyOf(broken, random.nextInt(broken.length + 1));
            case 2:
            case 3:
            case 4:
                return Message.of(Message.SWAP, Arrays.asList(key(random), value(random), value(random)));
            default:
                final List<byte[]> fields = new ArrayList<>();
                for (int left = 1 + random.nextInt(3); left > 0; left--)
                {
                    fields.add(key(random));
                    fields.add(value(random));
                }
                return Message.of(Message.SET, fields);
        }
    }

    private static byte[] question(final Random random)
    {
        return random.nextInt(4) == 0 ? Message.ofNumbers(random.nextInt(7)) :
            Message.ofBytes(Message.GET, key(random));
    }

    @Test
    void allMembersHaveTheSameMap()
    {
        Simulation.of(() -> new MapMachine(SMALL))
            .clients(4, MapMachineTest::command)
            .questions(2, MapMachineTest::question)
            .run(TestSeeds.first(SEEDS));
    }

    private static byte[] snapshotOf(final MapMachine machine) throws IOException
    {
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (ReplicatedStateMachine.Snapshot snapshot = machine.snapshot())
        {
            snapshot.writeTo(out);
        }
        return out.toByteArray();
    }

    @Test
    void aSnapshotIsOfTheMomentItWasTaken() throws IOException
    {
        final Random random = new Random(1);
        try (MapMachine machine = new MapMachine(LARGE); MapMachine restored = new MapMachine(SMALL))
        {
            final DirectLog log = new DirectLog(machine);
            for (int i = 0; i < 3_000; i++)
            {
                log.submit(command(random)).join();
            }
            final byte[] expected = snapshotOf(machine);
            final long digest = machine.digest();

            // Commands come between any two bytes that are written, and lay out the table anew.
            final ByteArrayOutputStream written = new ByteArrayOutputStream();
            final OutputStream busy = new OutputStream()
            {
                @Override
                public void write(final int one)
                {
                    log.submit(command(random)).join();
                    written.write(one);
                }
            };
            try (ReplicatedStateMachine.Snapshot snapshot = machine.snapshot())
            {
                assertThrows(IllegalStateException.class, machine::snapshot, "one at a time");
                snapshot.writeTo(busy);
            }
            assertArrayEquals(expected, written.toByteArray());
            assertNotEquals(digest, machine.digest());

            // One that is given up leaves nothing behind.
            final byte[] before = snapshotOf(machine);
            machine.snapshot().close();
            assertArrayEquals(before, snapshotOf(machine));

            restored.restore(new ByteArrayInputStream(expected));
            assertEquals(digest, restored.digest());
            assertArrayEquals(expected, snapshotOf(restored));
        }
    }
}
