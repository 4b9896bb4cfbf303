// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import tally.Tally;

import io.synod.StateMachineFault;
import io.synod.machine.AnswerCache;
import io.synod.machine.Applier;
import io.synod.machine.DigestHistory;
import io.synod.machine.MachineState;
import io.synod.machine.RawReplayVerifier;
import io.synod.machine.ResultsFile;
import io.synod.machine.SkipList;
import io.synod.protocol.BatchDescriptor;
import io.synod.protocol.Entry;
import io.synod.protocol.EntryKind;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

/** The rules of {@link RawReplayVerifier}, without a member. Each slot of the log has one command. */
class RawReplayRulesTest
{
    @TempDir
    private Path directory;
    private long firstTimeNs;
    private long snapshotSlot = Long.MAX_VALUE;
    private byte[] snapshot;

    private boolean read(final long slot, final Entry into)
    {
        final UnsafeBuffer batch = new UnsafeBuffer(new byte[BatchDescriptor.alignedLength(1)]);
        BatchDescriptor.putHeader(batch, 0, 1, slot, 1);
        into.slot(slot).kind(EntryKind.BATCH).timeNs(firstTimeNs + slot).firstSequence(slot)
            .body(batch, 0, batch.capacity());
        return true;
    }

    /** Restores the snapshot or takes it, replays the log through a slot, stops cleanly, and returns the total. */
    private long replay(final Tally code, final long lastSlot) throws IOException
    {
        final DigestHistory digests = DigestHistory.small();
        final Applier applier = new Applier(this::read, code,
            (session, request, sequence, buffer, offset, length) -> {}, digests, SkipList.read(directory),
            new AnswerCache(1));
        final RawReplayVerifier verifier =
            new RawReplayVerifier(applier, digests, new ResultsFile(directory), () -> false, error -> fail(error));
        if (snapshot == null)
        {
            applier.stopAfter(snapshotSlot);
        }
        else
        {
            applier.restore(new ByteArrayInputStream(snapshot));
        }
        do
        {
            verifier.check(lastSlot);
            if (applier.isStopped())
            {
                takeSnapshot(applier);
            }
        }
        while (applier.work(verifier.applicable(lastSlot), Integer.MAX_VALUE) > 0);
        assertFalse(verifier.isPending());
        verifier.onClose();
        return code.total();
    }

    private void takeSnapshot(final Applier applier) throws IOException
    {
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        final MachineState state = applier.takeSnapshot();
        state.writeTo(out);
        state.close();
        snapshot = out.toByteArray();
    }

    private void assertRefused(final String cause, final Executable replay)
    {
        final String message = assertThrows(StateMachineFault.class, replay).getMessage();
        assertTrue(message.contains(cause) && message.contains("delete " + directory.resolve("responses")), message);
    }

    @Test
    void aReplayMustRepeatTheResponsesAlsoIfTheLogHasGrown() throws IOException
    {
        replay(new Tally(1), 2);

        assertRefused("other responses", () -> replay(new Tally(5), 3));
        assertRefused("other responses", () -> replay(new Tally(5), 3));
        assertEquals(3, replay(new Tally(1), 3));
    }

    @Test
    void responsesAreComparedFromTheRestoredSnapshot() throws IOException
    {
        snapshotSlot = 2;
        replay(new Tally(1), 4);

        assertRefused("other responses", () -> replay(new Tally(5), 4));
        assertEquals(4, replay(new Tally(1), 4));
        assertRefused("other responses", () -> replay(new Tally(5), 4));
    }

    @Test
    void aFirstDigestIsAcceptedAndAnotherOneOnceTheFileIsDeleted() throws IOException
    {
        replay(new Tally(1), 2);
        replay(new Tally.Digested(1, 7), 2);

        assertRefused("If only digest() has changed", () -> replay(new Tally.Digested(1, 31), 2));
        Files.delete(directory.resolve("responses"));
        replay(new Tally.Digested(1, 31), 2);
        assertEquals(2, replay(new Tally.Digested(1, 31), 2));
    }

    @Test
    void responsesMayDifferIfThereIsADigest() throws IOException
    {
        replay(new Tally.Digested(1, 1), 2);

        assertEquals(2, replay(new Tally.Digested(1, 1), 2));
        assertRefused("another digest", () -> replay(new Tally.Digested(5, 1), 2));
        assertEquals(2, replay(new Tally(1), 2));
    }

    @Test
    void aShorterOrAnotherLogIsNotCompared() throws IOException
    {
        replay(new Tally.Digested(1, 1), 3);

        assertEquals(10, replay(new Tally.Digested(5, 1), 2));
        firstTimeNs = 100;
        assertEquals(14, replay(new Tally.Digested(7, 1), 2));
    }

    @Test
    void aTornFileIsIgnored() throws IOException
    {
        replay(new Tally.Digested(1, 1), 2);
        final byte[] bytes = Files.readAllBytes(directory.resolve("responses"));
        bytes[bytes.length - Long.BYTES - 1]++;
        Files.write(directory.resolve("responses"), bytes);

        assertEquals(2, replay(new Tally.Digested(1, 1), 2));
    }
}
