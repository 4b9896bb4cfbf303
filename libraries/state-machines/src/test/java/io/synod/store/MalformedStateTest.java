// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.synod.fuzz.Messages;
import io.synod.retention.SnapshotSections;
import io.synod.tree.MalformedRecordException;
import io.synod.tree.RecordWriter;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Snapshots and queries with impossible lengths and offsets get a clear error, and allocate little. */
class MalformedStateTest
{
    /** In a snapshot with a tree: mark, chunk length, format, restore time, count, name, marks, number of timers. */
    private static final int FIRST_TIMER = 1 + 4 + 8 + 8 + 4 + 8 + 1 + 4;

    private final SnapshotContentsFuzzTest target = new SnapshotContentsFuzzTest();

    /** The fuzz target fails on any other error than an {@link IOException}. */
    @ParameterizedTest
    @ValueSource(ints = { -2, -1, 1 << 26, Integer.MAX_VALUE })
    void everyLengthInEverySectionIsChecked(final int length) throws Exception
    {
        final var seeds = target.seeds();
        int rejected = 0;

        // A store with users, a tree with a session, and one seed for each of the other sections.
        for (final int seed : new int[]{ 4, 6, 10, 11, 12, 13 })
        {
            final byte[] valid = seeds.get(seed);
            final ByteOrder order = valid[0] == 0 ? ByteOrder.BIG_ENDIAN : ByteOrder.LITTLE_ENDIAN;
            for (int at = 1; at <= valid.length - Integer.BYTES; at++)
            {
                final int old = ByteBuffer.wrap(valid).order(order).getInt(at);
                if (old > 0 && old < valid.length)
                {
                    final byte[] changed = ByteBuffer.wrap(valid.clone()).order(order).putInt(at, length).array();
                    rejected += target.run(changed) ? 0 : 1;
                }
            }
        }

        assertTrue(rejected > 10);
    }

    @Test
    void aSectionThatEndsInTheMiddleOfARecordIsRejected() throws Exception
    {
        for (final byte[] seed : target.seeds())
        {
            assertFalse(target.run(Arrays.copyOf(seed, seed.length - 1)));
        }
        assertFalse(target.run(Messages.tagged(SnapshotSections.MEMBERSHIP, new byte[3])));
    }

    private static byte[] withTimerAt(final long place) throws IOException
    {
        final ServerMachines host = new ServerMachines();
        host.apply(ServerMachines.treeCommands().get(0).get(0));
        return ByteBuffer.wrap(host.snapshot()).putLong(FIRST_TIMER, place).array();
    }

    @Test
    void aTimerMayHaveAnyPlaceThatIsNotNegative() throws Exception
    {
        final byte[] far = withTimerAt(Integer.MAX_VALUE - 1);
        final ServerMachines host = new ServerMachines();

        assertTrue(target.run(Messages.tagged(0, far)));
        assertFalse(target.run(Messages.tagged(0, withTimerAt(-5))));
        host.machine.restore(new ByteArrayInputStream(far));
        assertArrayEquals(far, host.snapshot());
    }

    @Test
    void aQueryForACopyOfTheTreeCannotHaveANegativeOffset()
    {
        final ServerMachines host = new ServerMachines();
        host.apply(StoreCommandsFuzzTest.FOLLOW);

        assertThrows(MalformedRecordException.class, () -> host.ask(ServerMachines.TREE.address(new RecordWriter()
            .writeByte(1).writeLong(-1).writeLong(0).writeBoolean(false).writeBytes(null).writeInt(0).writeInt(-1)
            .toBytes())));
    }
}
