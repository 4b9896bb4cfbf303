// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tally.Tally;

import io.synod.Consistency;
import io.synod.machines.MachineLog;
import io.synod.machines.MainMachine;
import io.synod.node.SynodNode;
import io.synod.testkit.LoopbackPorts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A member refuses a raw state machine whose replay changes an acknowledged result. */
@Tag("slow")
class RawReplayVerifierTest
{
    private final String members = "0=127.0.0.1:" + LoopbackPorts.find(1)[0];

    @TempDir
    private Path directory;

    private SynodNode start(final long step)
    {
        return SynodNode.builder(0, members, directory).option("durability", "WRITTEN").option("segmentLength", "4m")
            .stateMachine(new MainMachine(new Tally(1, 0)).add("tally", new Tally(step, 0))).start();
    }

    private static long numberOf(final CompletableFuture<byte[]> answer) throws Exception
    {
        return ByteBuffer.wrap(answer.get(60, TimeUnit.SECONDS)).getLong();
    }

    private long totalAfterRestart(final long step) throws Exception
    {
        try (SynodNode node = start(step))
        {
            return numberOf(MachineLog.of(node, "tally").query(new byte[1], Consistency.LINEARIZABLE));
        }
    }

    @Test
    void changedCodeRunsOnlyOnceTheFileIsDeleted() throws Exception
    {
        try (SynodNode node = start(1))
        {
            assertEquals(1, numberOf(node.submit(new byte[1])));
            assertEquals(1, numberOf(MachineLog.of(node, "tally").submit(new byte[1])));
        }

        final Exception failure = assertThrows(Exception.class, () -> totalAfterRestart(5));
        assertTrue(failure.toString().contains("'tally' has replayed its log with other responses"), failure::toString);
        assertEquals(1, totalAfterRestart(1));

        Files.delete(directory.resolve("responses"));
        assertEquals(5, totalAfterRestart(5));
    }
}
