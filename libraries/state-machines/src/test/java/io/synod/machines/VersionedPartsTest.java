// SPDX-License-Identifier: Apache-2.0
package io.synod.machines;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import io.synod.ReplicatedStateMachine;
import io.synod.StateMachineFault;
import io.synod.machine.MachineVersions;
import io.synod.simulator.workload.VersionedHash;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Versions of the state machines within a {@link StateMachines} or a {@link MainMachine}. */
final class VersionedPartsTest
{
    private static final byte[] NO_SCHEMA = {};
    private static final long A = MachineName.of("a").key;

    /** A started state machine, with the object through which an applier would switch its versions. */
    private static MachineVersions start(final ReplicatedStateMachine machine)
    {
        final MachineVersions versions = new MachineVersions(machine);
        machine.onStart(new ReplicatedStateMachine.Timers()
        {
            @Override
            public void schedule(final long timerId, final long deadlineNs)
            {
                // No time passes in these tests.
            }

            @Override
            public void cancel(final long timerId)
            {
                // As above.
            }
        });
        return versions;
    }

    private static InputStream snapshotOf(final ReplicatedStateMachine machine) throws IOException
    {
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        machine.snapshot().writeTo(out);
        return new ByteArrayInputStream(out.toByteArray());
    }

    @Test
    void eachSkippedVersionIsMigratedOnceAndInTurn()
    {
        final List<String> calls = new ArrayList<>();
        final MachineVersions versions = start(new StateMachines().add("a", new VersionedHash(4)
        {
            @Override
            public void onUpgrade(final int version)
            {
                calls.add(version + " as " + active());
            }

            @Override
            public void onActivation(final int version, final byte[] schema, final long timeNs)
            {
                calls.add("to " + version);
            }
        }));

        IntStream.of(1, 3, 3, 2).forEach(version -> versions.activate(A, version, NO_SCHEMA, 0, 0));

        assertEquals(List.of("to 1", "1 as 1", "to 3", "2 as 2", "3 as 3"), calls);
    }

    @Test
    void aMissingPartIsIgnoredButOneWithoutVersionsIsTooOld()
    {
        final MachineVersions versions = start(new StateMachines().add("a", (command, reply) -> {}));

        versions.activate(MachineName.of("b").key, 1, NO_SCHEMA, 0, 0);
        versions.checkSnapshot(Map.of(0L, 1), 0);
        final String message =
            assertThrows(StateMachineFault.class, () -> versions.activate(A, 1, NO_SCHEMA, 0, 7)).getMessage();

        assertTrue(message.startsWith("the log after command 7 needs version 1 of the state machine 'a', but this " +
            "code does not implement Versioned"), message);
    }

    @Test
    void theMigrationOfAPartWithoutCommandsIsInTheDigestAndInTheSnapshot() throws IOException
    {
        final MainMachine written = new MainMachine(new VersionedHash(0)).add("a", new VersionedHash(2));
        final MachineVersions versions = start(written);
        final VersionedHash part = new VersionedHash(2);
        final MainMachine restored = new MainMachine(new VersionedHash(0)).add("a", part);

        versions.activate(A, 2, NO_SCHEMA, 0, 0);
        start(restored).restore(versions.active());
        restored.restore(snapshotOf(written));

        assertNotEquals(0, written.digest());
        assertEquals(written.digest(), restored.digest());
        assertEquals(2, part.active());
        final Map<Long, Long> digests = new TreeMap<>();
        restored.digestParts(digests::put);
        assertEquals(part.digest(), digests.get(A));
    }

    @Test
    void nestedPartsHaveSeparateVersions()
    {
        final VersionedHash inner = new VersionedHash(2);
        final MachineVersions versions = start(new StateMachines().add("a", new VersionedHash(1))
            .add("b", new StateMachines().add("a", inner)));

        versions.versioned().forEach(part -> versions.activate(part.key(), part.supported(), NO_SCHEMA, 0, 0));

        assertEquals(2, versions.active().size());
        assertEquals(2, inner.active());
    }
}
