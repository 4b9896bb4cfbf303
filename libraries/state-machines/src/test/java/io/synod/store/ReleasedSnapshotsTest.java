// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.synod.machines.DirectLog;
import io.synod.machines.StateMachines;

import static io.synod.store.SnapshotsWriter.snapshotOf;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** Each snapshot of {@link SnapshotsWriter} restores the state that its commands give today. */
@Tag("releases")
final class ReleasedSnapshotsTest
{
    private static byte[] released(final String name) throws IOException
    {
        try (InputStream in = ReleasedSnapshotsTest.class.getResourceAsStream("/released/snapshots-1.1.0/" + name))
        {
            return in.readAllBytes();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5})
    void aStoreOfEachFormatIsRestored(final int format) throws IOException
    {
        final byte[] released = released("store-" + format + ".bin");
        final StoreMachine expected = SnapshotsWriter.storeFor(format);
        final StoreMachine restored = new StoreMachine();
        restored.restore(new ByteArrayInputStream(released));

        assertEquals(format, released[0]);
        assertEquals(expected.digest(), restored.digest());
        assertArrayEquals(snapshotOf(expected), snapshotOf(restored));
        assertEquals(Math.max(format, 4), snapshotOf(restored)[0], "format 5 would turn on the owners of leases");
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 5})
    void theCurrentFormatsAreUnchanged(final int format) throws IOException
    {
        assertArrayEquals(released("store-" + format + ".bin"), snapshotOf(SnapshotsWriter.storeFor(format)));
    }

    @Test
    void stateMachinesOfTheFirstFormatAreRestored() throws IOException
    {
        final StateMachines restored = new StateMachines().add("store", new StoreMachine());
        // A log starts its state machine.
        new DirectLog(restored).close();
        restored.restore(new ByteArrayInputStream(released("machines-1.bin")));

        assertArrayEquals(snapshotOf(SnapshotsWriter.machines()), snapshotOf(restored));
    }
}
