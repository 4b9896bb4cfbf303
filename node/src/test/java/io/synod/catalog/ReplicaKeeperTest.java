// SPDX-License-Identifier: Apache-2.0
package io.synod.catalog;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import io.synod.LogOptions;
import io.synod.client.catalog.CatalogEntry;
import io.synod.client.catalog.LogMembership;
import io.synod.client.catalog.Placement;
import io.synod.client.catalog.Update;
import io.synod.transport.client.MemberOrder;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The cases of node 0 that the simulator seldom reaches, or cannot judge. */
final class ReplicaKeeperTest implements Replicas
{
    private static final long ALL = 0b111;
    private static final Local JOINING = new Local(false, true, 0, LogMembership.NONE, false, 0, null, false);

    private final Map<Integer, Local> locals = new TreeMap<>();
    private final ReplicaKeeper keeper = new ReplicaKeeper(0, this);
    private final List<Update> updates = new ArrayList<>();
    private String refusal;

    private void keep(final int id, final int epoch, final long nowNs)
    {
        keeper.keep(new CatalogEntry(id, "log", LogOptions.defaults(), 0, 0, new Placement(ALL, 0, 1),
            new LogMembership(epoch, ALL, 0), 0, 0), locals.get(id), updates, nowNs);
    }

    @Test
    void aFounderThatHasMissedTheFormationJoins()
    {
        final Local waiting = new Local(false, false, ALL, LogMembership.NONE, false, 0, null, false);
        locals.put(2, waiting);
        keep(2, 1, 0);
        assertEquals(waiting, locals.get(2));
        keep(2, 2, 0);
        assertEquals(JOINING, locals.get(2));

        locals.put(3, new Local(false, false, ALL, LogMembership.NONE, false, 0, "another directory", false));
        keep(3, 1, 0);
        assertEquals(JOINING, locals.get(3));
    }

    @Test
    void anEntryFromBeforeAReplicaBecameAVoterDeletesNothing()
    {
        final long others = 0b110;
        final Local voter = new Local(false, true, 0, new LogMembership(19, ALL, 0), false, 0, null, false);
        locals.put(2, voter);

        keeper.keep(new CatalogEntry(2, "log", LogOptions.defaults(), 0, 0, new Placement(others, 0, 1),
            new LogMembership(17, others, 0), 0, 0), voter, updates, 0);

        assertEquals(voter, locals.get(2));
    }

    @Test
    void aLearnerThatHasLostItsPlaceToAnotherIncarnationJoinsAgain()
    {
        final Local removed = new Local(false, true, 0, new LogMembership(14, 0b110, 1), false, 0, "replaced", true);
        locals.put(2, removed);
        keep(2, 14, 0);
        assertEquals(removed, locals.get(2), "the catalog has yet to record the change");

        keep(2, 15, 0);
        keep(2, 15, 0);
        assertEquals(JOINING, locals.get(2));
    }

    @Test
    void anEmptyNodeReportsAllItsLogsButJoinsOnlyAFewAtATime()
    {
        IntStream.range(2, 102).forEach(id -> keep(id, 1, 0));
        assertEquals(ReplicaKeeper.MAX_JOINING, locals.size());
        assertTrue(updates.contains(new Update.Apply(101, 0, true, false)));

        // Logs without a leader admit nobody, and must not hold up the others.
        keeper.release(10_000_000_000L);
        IntStream.range(2, 102).forEach(id -> keep(id, 1, 10_000_000_000L));
        assertEquals(2 * ReplicaKeeper.MAX_JOINING, locals.size());
    }

    @Test
    void aFullNodeFailsACreationAndJoinsOnlyWhenItHasHeap()
    {
        refusal = "no heap";
        keep(2, 0, 0);
        keep(3, 1, 0);
        assertEquals(
            List.of(new Update.Fail(2, "a full member 0: no heap"), new Update.Apply(3, 0, true, false)), updates);
        assertTrue(locals.isEmpty());

        refusal = null;
        keep(3, 1, 0);
        assertEquals(JOINING, locals.get(3));
    }

    @Override
    public String refusalOfReplica(final boolean isNewLog)
    {
        return refusal;
    }

    @Override
    public Local nodes()
    {
        throw new AssertionError("not needed");
    }

    @Override
    public Collection<Integer> ids()
    {
        return locals.keySet();
    }

    @Override
    public Local replica(final int id)
    {
        return locals.get(id);
    }

    @Override
    public void found(final CatalogEntry entry, final long founders)
    {
        throw new AssertionError("a log that exists is founded");
    }

    @Override
    public void join(final CatalogEntry entry)
    {
        locals.put(entry.id(), JOINING);
    }

    @Override
    public void delete(final int id)
    {
        assertTrue(locals.remove(id).isRemoved(), "a member's replica is deleted");
    }

    @Override
    public void change(final int id, final int epoch, final MemberOrder order)
    {
        throw new AssertionError("not needed");
    }
}
