// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.util.List;
import java.util.stream.LongStream;

import org.junit.jupiter.api.Test;

import io.synod.journal.memory.BlockStorage;
import io.synod.protocol.Ballot;
import io.synod.protocol.Entry;
import io.synod.protocol.EntryChecksum;
import io.synod.protocol.EntryKind;
import io.synod.protocol.Heartbeat;
import io.synod.protocol.PromisePart;
import io.synod.protocol.Role;
import io.synod.quorum.Membership;
import io.synod.replica.Replica;
import io.synod.replica.ReplicaConfig;
import io.synod.replica.RoleCause;
import io.synod.role.Acceptor;
import io.synod.role.Limits;
import io.synod.role.PromiseStream;
import io.synod.testkit.Entries;
import io.synod.testkit.RecordingOutbox;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The protocol rules of {@code docs/internals/damage.md} that random schedules rarely exercise. */
class DamagedReplicaTest
{
    private static final long MILLISECOND_NS = 1_000_000L;
    private static final long BALLOT = Ballot.pack(1, 0);

    private final BlockStorage storage = new BlockStorage();
    private MappedJournal journal = Journals.open(storage);
    private final RecordingOutbox outbox = new RecordingOutbox();
    private Replica replica;
    private long nowNs;

    private void start(final int memberId, final int memberCount)
    {
        final ReplicaConfig config = ReplicaConfig.defaults(memberId, Membership.ofVoters(memberCount));
        final Limits limits = new Limits(64, 1 << 20, 4096, 1024, 16, 16, 16, 32);
        replica = new Replica(config.withLimits(limits), journal, outbox);
    }

    private void run(final int milliseconds, final boolean isDiskWorking)
    {
        for (int i = 0; i < milliseconds; i++)
        {
            if (isDiskWorking)
            {
                Journals.settle(journal);
                replica.onDurable(journal.durablePosition());
            }
            nowNs += MILLISECOND_NS;
            replica.doWork(nowNs, nowNs);
        }
    }

    /** Destroys a header. A second call restores it. */
    private void invertHeader(final long position)
    {
        for (int i = 0; i < RecordDescriptor.HEADER_LENGTH; i++)
        {
            storage.flip(SegmentDescriptor.nameOf(0), (int)position + i, 0xFF);
        }
    }

    private static Entry noOp(final long ballot)
    {
        return noOp(1, ballot);
    }

    private static Entry noOp(final long slot, final long ballot)
    {
        final Entry entry = new Entry().slot(slot).ballot(ballot).originBallot(BALLOT).kind(EntryKind.NO_OP);
        return entry.checksum(new EntryChecksum().compute(entry.epoch(1).firstSequence(1)));
    }

    @Test
    void aLeaderStepsDownInsteadOfDecidingAnEntryThatItCannotRead()
    {
        start(0, 1);
        run(2000, true);
        final long slot = replica.tick();
        run(160, false);
        assertEquals(Role.LEADER, replica.role());
        final long position = journal.positionOf(slot);
        invertHeader(position);

        run(2, true);
        assertEquals(RoleCause.DAMAGED_ENTRY, replica.roleCause());
        run(5000, true);
        assertNotEquals(Role.LEADER, replica.role());
        assertEquals(slot - 1, replica.decidedThrough());

        invertHeader(position);
        run(10_000, true);
        assertEquals(Role.LEADER, replica.role());
        assertTrue(replica.decidedThrough() > slot);
    }

    @Test
    void silentPeersAreAlsoAskedForEachLaterStartOfADamagedRange()
    {
        start(1, 3);
        LongStream.rangeClosed(1, 3)
            .forEach(slot -> replica.inbox().onAccept(0, BALLOT, 1, 0, slot, noOp(slot, BALLOT)));
        run(160, true);
        LongStream.rangeClosed(1, 3).forEach(slot -> invertHeader(journal.positionOf(slot)));
        LongStream.rangeClosed(1, 3).forEach(slot -> assertFalse(journal.read(slot, new Entry())));

        for (int i = 0; i < 100; i++)
        {
            replica.inbox().onHeartbeat(0, new Heartbeat().links(BALLOT, BALLOT, 0b011, true, true).log(BALLOT, 3, 3));
            run(60, true);
        }

        assertEquals(List.of("fetch -> 0 [1, 4)", "fetch -> 0 [2, 4)", "fetch -> 0 [3, 4)"),
            outbox.take().stream().filter(sent -> sent.startsWith("fetch")).distinct().toList());
    }

    @Test
    void aRepairInPlaceReleasesTheAcknowledgementsThatTheDamageHasHeldBack()
    {
        start(1, 3);
        LongStream.rangeClosed(1, 3)
            .forEach(slot -> replica.inbox().onAccept(0, BALLOT, 1, 0, 0, Entries.sessionOpen(slot, BALLOT, 7)));
        run(160, true);
        damageBody(1);
        journal.close();
        journal = Journals.open(storage);
        start(1, 3);
        damageBody(2);
        journal.repairs().recheck(2);
        replica.inbox().onAccept(0, BALLOT, 1, 0, 0, Entries.sessionOpen(1, BALLOT, 7));
        run(10, true);
        outbox.take();

        replica.inbox().onFill(2, 0, Entries.sessionOpen(2, BALLOT, 7));
        run(10, true);

        assertEquals(List.of("accepted -> 0 1.0 through 3"),
            outbox.take().stream().filter(sent -> sent.startsWith("accepted")).toList());
    }

    private void damageBody(final long slot)
    {
        storage.flip(SegmentDescriptor.nameOf(0), (int)journal.positionOf(slot) + RecordDescriptor.HEADER_LENGTH, 0xFF);
    }

    @Test
    void aPromiseReportsALostHeaderWithoutABallot()
    {
        final Acceptor acceptor = new Acceptor(journal);
        acceptor.accept(1, 0, noOp(BALLOT));
        journal.repairs().review(0);
        invertHeader(journal.positionOf(1));

        final PromiseStream stream = new PromiseStream(journal);
        stream.start(Ballot.pack(2, 2), 1);
        final PromisePart part = stream.make(acceptor, 0);
        assertEquals(1, part.count());
        assertEquals(EntryKind.FAULTY, part.kind(0));
        assertEquals(Ballot.NONE, part.ballot(0));
    }

    @Test
    void onlyADecidedCopyReplacesALostRecordAndItRaisesNoPromise()
    {
        start(1, 3);
        replica.inbox().onAccept(0, BALLOT, 1, 0, 1, noOp(BALLOT));
        run(160, true);
        assertEquals(1, replica.decidedThrough());
        invertHeader(journal.positionOf(1));
        final Entry entry = new Entry();
        assertFalse(journal.read(1, entry));

        replica.inbox().onFill(2, 0, noOp(BALLOT));
        assertFalse(journal.read(1, entry));
        replica.inbox().onFill(2, 1, noOp(Ballot.pack(9, 2)));
        assertTrue(journal.read(1, entry));
        assertEquals(BALLOT, entry.ballot());
        assertEquals(BALLOT, replica.view().promisedBallot());
    }
}
