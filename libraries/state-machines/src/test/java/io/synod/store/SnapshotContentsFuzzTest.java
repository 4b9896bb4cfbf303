// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;

import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;

import io.synod.StateMachineFault;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.fuzz.FuzzTarget;
import io.synod.fuzz.Messages;
import io.synod.machine.AnswerCache;
import io.synod.machine.AnswerSink;
import io.synod.machine.Applier;
import io.synod.machine.DigestHistory;
import io.synod.machine.MachineState;
import io.synod.machine.SkipList;
import io.synod.protocol.MembershipDescriptor;
import io.synod.retention.SnapshotSections;
import io.synod.session.LogState;
import io.synod.session.LogStateCheck;
import io.synod.session.SavedPositions;
import io.synod.session.SessionTable;
import io.synod.session.SessionsCopy;
import io.synod.snapshot.SnapshotHead;
import io.synod.snapshot.SnapshotReader;
import io.synod.snapshot.SnapshotStore;
import io.synod.snapshot.SnapshotWriter;
import io.synod.snapshot.memory.SnapshotDisk;
import io.synod.testkit.Entries;

import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Fuzzes the sections of a snapshot whose file is intact: sessions, subscription positions, membership, and the state
 * of a store with a tree. The first byte of an input is the section. Only an {@link IOException} may reject one.
 */
class SnapshotContentsFuzzTest extends FuzzTarget
{
    /** Not a section: the machines' part of {@link SnapshotSections#MACHINE}, without the host's part before it. */
    private static final int MACHINES_ALONE = 0;
    private static final int TAGS = 5;
    private static final int MAX_SESSIONS = 1024;

    @Override
    protected List<byte[]> seeds() throws IOException
    {
        final List<byte[]> seeds = new ArrayList<>();
        for (int i = 0; i < 6; i++)
        {
            final ServerMachines host = new ServerMachines();
            ServerMachines.storeCommands(i).forEach(host::apply);
            if (i == 2)
            {
                host.restoreFromBackup();
            }
            seeds.add(Messages.tagged(MACHINES_ALONE, host.snapshot()));
        }
        for (final List<byte[]> script : ServerMachines.treeCommands())
        {
            final ServerMachines host = new ServerMachines();
            script.subList(0, Math.min(2, script.size())).forEach(host::apply);
            seeds.add(Messages.tagged(MACHINES_ALONE, host.snapshot()));
        }
        seeds.add(Messages.tagged(SnapshotSections.MACHINE, hostPart(littleEndian(40)
            .putInt(1).putLong(7).putInt(1).putInt(20).putLong(1).putLong(1).putInt(-1).array())));
        seeds.add(Messages.tagged(SnapshotSections.SESSIONS, littleEndian(80)
            .putLong(1).putLong(2).putLong(9).putLong(2).putLong(5).putLong(6).putLong(3).array()));
        seeds.add(Messages.tagged(SnapshotSections.SESSIONS, sessionWithRuns()));
        seeds.add(Messages.tagged(SnapshotSections.POSITIONS, positions()));
        seeds.add(Messages.tagged(SnapshotSections.MEMBERSHIP, membership()));
        return seeds;
    }

    private static ByteBuffer littleEndian(final int length)
    {
        return ByteBuffer.allocate(length).order(ByteOrder.LITTLE_ENDIAN);
    }

    /** The section of a host with one timer and these replies, and an empty store. */
    private static byte[] hostPart(final byte[] replies) throws IOException
    {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        final DataOutputStream out = new DataOutputStream(bytes);
        out.write(ByteBuffer.allocate(68).putInt(0x53594e53).putInt(2).putLong(5).putLong(4).putLong(9).putLong(0)
            .putLong(0).putInt(1).putLong(1).putLong(99).array());
        out.writeInt(replies.length);
        out.write(replies);
        out.write(new ServerMachines().snapshot());
        return bytes.toByteArray();
    }

    private static byte[] sessionWithRuns()
    {
        final SessionTable sessions = new SessionTable(MAX_SESSIONS, 4);
        sessions.onEntry(Entries.sessionOpen(1, 256));
        sessions.onCommands(1, 1, 101, 50, 0);
        sessions.onCommand(1, 51, 900, 0);
        return bytesOf(copyOf(sessions));
    }

    private static DirectBuffer copyOf(final SessionTable sessions)
    {
        final SessionsCopy copy = sessions.startCopy();
        boolean isComplete = false;
        while (!isComplete)
        {
            isComplete = copy.step();
        }
        return copy.buffer();
    }

    private static byte[] positions()
    {
        final SavedPositions positions = new SavedPositions();
        positions.onEntry(Entries.subscription(2, 256, 9, "billing", 5));
        positions.onEntry(Entries.subscription(3, 256, 9, "audit", 2));
        return bytesOf(positions.copy());
    }

    private static byte[] bytesOf(final DirectBuffer copy)
    {
        final byte[] bytes = new byte[copy.capacity()];
        copy.getBytes(0, bytes);
        return bytes;
    }

    private static byte[] membership()
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        int length = MembershipDescriptor.putHeader(buffer, 0, 2, 1, 1, 0b1, 0b10);
        length += MembershipDescriptor.putMember(buffer, length, 0x1000, "a:1");
        length += MembershipDescriptor.putMember(buffer, length, 0x1001, "b:1");
        return Arrays.copyOf(buffer.byteArray(), length);
    }

    @Override
    protected boolean accepts(final byte[] input) throws IOException
    {
        final int section = Messages.tagOf(input, TAGS);
        final byte[] bytes = Messages.untagged(input);
        final Applier applier = new Applier((slot, entry) -> false, ServerMachines.create(), new NoReplies(),
            new DigestHistory(), SkipList.empty(), new AnswerCache(8));
        try
        {
            switch (section)
            {
                case MACHINES_ALONE -> applier.restore(new ByteArrayInputStream(withHostPart(bytes)));
                case SnapshotSections.MACHINE -> applier.restore(new ByteArrayInputStream(bytes));
                default -> load(readLog(section, bytes));
            }
        }
        catch (final IOException ex)
        {
            return false;
        }
        catch (final StateMachineFault fault)
        {
            // A damaged name looks like a state machine that the code lacks.
            final boolean isLeftOut = fault.getCause() instanceof SynodException refusal &&
                refusal.reason() == Reason.INVALID_CONFIG;
            if (fault.getCause() != null && !(fault.getCause() instanceof IOException) && !isLeftOut)
            {
                throw new AssertionError("not a clear error", fault.getCause());
            }
            return false;
        }
        applier.stopAfter(applier.appliedThrough());
        try (MachineState state = applier.takeSnapshot())
        {
            state.writeTo(OutputStream.nullOutputStream());
        }
        return true;
    }

    private static byte[] withHostPart(final byte[] machines)
    {
        return ByteBuffer.allocate(52 + machines.length).putInt(0x53594e53).putInt(1).put(52, machines).array();
    }

    private static LogState readLog(final int section, final byte[] bytes) throws IOException
    {
        try (SnapshotStore store = SnapshotStore.open(new SnapshotDisk(new Random(1), () -> {}), false);
            SnapshotWriter writer = store.create(new SnapshotHead(5, 256, 9, 0, 1)))
        {
            try (OutputStream out = writer.section(section))
            {
                out.write(bytes);
            }
            try (SnapshotReader reader = store.open(writer.finish()))
            {
                return SnapshotSections.readLog(reader);
            }
        }
    }

    /** Does what a replica does with the state of a snapshot. */
    private static void load(final LogState state)
    {
        final SessionTable sessions = new SessionTable(MAX_SESSIONS, 4);
        sessions.load(state.sessions());
        assertTrue(LogStateCheck.areSessions(copyOf(sessions)), "the next snapshot has malformed sessions");
        final SavedPositions positions = new SavedPositions();
        positions.load(state.positions());
        assertTrue(LogStateCheck.arePositions(positions.copy()), "the next snapshot has malformed positions");
        final DirectBuffer members = state.membership();
        assertTrue(members.capacity() == 0 || MembershipDescriptor.isWellFormed(members, 0, members.capacity()));
    }

    private static final class NoReplies implements AnswerSink
    {
        @Override
        public boolean ensureSpace()
        {
            return true;
        }

        @Override
        public void onResult(
            final long sessionId,
            final long requestId,
            final long sequence,
            final DirectBuffer buffer,
            final int offset,
            final int length)
        {
            throw new AssertionError("no command was applied");
        }
    }
}
