// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Supplier;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

import io.synod.StateMachineFault;
import io.synod.machine.AnswerCache;
import io.synod.machine.Applier;
import io.synod.machine.DigestHistory;
import io.synod.machine.MachineVersions;
import io.synod.machine.ReplayVerifier;
import io.synod.machine.ResultsFile;
import io.synod.machine.SkipList;
import io.synod.protocol.BatchDescriptor;
import io.synod.protocol.Entry;
import io.synod.protocol.EntryKind;
import io.synod.services.ReplayVerifierTest.Bank;
import io.synod.services.ReplayVerifierTest.Cheap;
import io.synod.services.ReplayVerifierTest.Dear;
import io.synod.services.ReplayVerifierTest.Refactored;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

/** The rules of {@link ReplayVerifier}, without a member. The log has an activation, followed by withdrawals. */
class ReplayRulesTest
{
    private static final long NOTED_SLOT = 2;

    private final DirectBuffer activation =
        new MachineVersions(Service.of(Bank.class, Cheap::new)).versioned().get(0).activation();

    @TempDir
    private Path directory;

    private boolean read(final long slot, final Entry into)
    {
        final byte[] call = Host.bytesOf("{'withdraw':[9]}");
        final UnsafeBuffer batch = new UnsafeBuffer(new byte[BatchDescriptor.alignedLength(call.length)]);
        BatchDescriptor.putHeader(batch, 0, 1, slot, call.length);
        batch.putBytes(BatchDescriptor.HEADER_LENGTH, call);
        final DirectBuffer body = slot == 1 ? activation : batch;
        into.slot(slot).kind(slot == 1 ? EntryKind.VERSION : EntryKind.BATCH).timeNs(slot)
            .firstSequence(Math.max(1, slot - 1)).body(body, 0, body.capacity());
        return true;
    }

    /** Replays the log through a slot, stops cleanly, and returns the balance. */
    private long replay(final Supplier<Cheap> code, final int members, final long lastSlot) throws IOException
    {
        final Service<Cheap> service = Service.of(Bank.class, code);
        final DigestHistory digests = DigestHistory.small();
        final Applier applier = new Applier(this::read, service,
            (session, request, sequence, buffer, offset, length) -> {}, digests, SkipList.read(directory),
            new AnswerCache(1));
        final ReplayVerifier verifier =
            new ReplayVerifier(applier, digests, new ResultsFile(directory), error -> fail(error));
        do
        {
            verifier.check(members, lastSlot);
        }
        while (applier.work(verifier.applicable(lastSlot), Integer.MAX_VALUE) > 0);
        verifier.onClose();
        return service.state().balance;
    }

    private static void assertRefused(final String cause, final Executable replay)
    {
        final String message = assertThrows(StateMachineFault.class, replay).getMessage();
        assertTrue(message.contains(cause), message);
    }

    @BeforeEach
    void runTheFirstBuild() throws IOException
    {
        assertEquals(990, replay(Cheap::new, 1, NOTED_SLOT));
    }

    @Test
    void changedCodeMustRepeatTheState() throws IOException
    {
        assertRefused("with other results", () -> replay(Dear::new, 1, NOTED_SLOT));
        assertEquals(990, replay(Refactored::new, 1, NOTED_SLOT));
    }

    @Test
    void onlyTheSameCodeReplaysWhatWasNotNoted() throws IOException
    {
        assertRefused("cannot prove", () -> replay(Refactored::new, 1, NOTED_SLOT + 1));
        assertEquals(980, replay(Cheap::new, 1, NOTED_SLOT + 1));
    }

    @Test
    void withPeersChangedCodeNeedsAVersion()
    {
        assertRefused(".withVersion(2)", () -> replay(Refactored::new, 3, NOTED_SLOT));
    }
}
