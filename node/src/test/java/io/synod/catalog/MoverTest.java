// SPDX-License-Identifier: Apache-2.0
package io.synod.catalog;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

import org.junit.jupiter.api.Test;

import io.synod.LogOptions;
import io.synod.client.catalog.CatalogEntry;
import io.synod.client.catalog.LogMembership;
import io.synod.client.catalog.Placement;
import io.synod.client.catalog.Site;
import io.synod.client.catalog.Update;
import io.synod.transport.client.MemberOrder;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** A move from node 1 to node 3, which the log keeps rejecting because node 2 cannot catch up on its full disk. */
final class MoverTest implements Replicas
{
    private static final long ALL = 0b1111;
    private static final long SECOND_NS = 1_000_000_000L;
    private static final LogMembership FOUR_VOTERS = new LogMembership(3, ALL, 0);

    private final Mover mover = new Mover(0, this);
    private LogOptions options = LogOptions.defaults();
    private Zones zones = Zones.NONE;
    private long usable = ALL;
    private long stranded = 0b0100;

    private List<Update> updatesAfter(final int attempts)
    {
        final CatalogEntry entry =
            new CatalogEntry(2, "log", options, 0, 7, new Placement(0b1101, 0, 2), FOUR_VOTERS, 0, 0);
        final List<Update> updates = new ArrayList<>();
        for (int i = 0; i < attempts; i++)
        {
            mover.move(entry, replica(2), zones, ALL, updates, i * 2L * SECOND_NS);
        }
        mover.leaveStranded(entry, zones, usable, updates);
        return updates;
    }

    @Test
    void theStrandedReplicaLeavesInsteadOfTheCompleteOne()
    {
        assertEquals(List.of(new Update.Place(2, 7, new Placement(0b1011, 0, 1))), updatesAfter(10));
    }

    @Test
    void aMoveThatHasJustBegunOrHasNoStrandedReplicaIsUnchanged()
    {
        assertEquals(List.of(), updatesAfter(2));
        stranded = 0;
        assertEquals(List.of(), updatesAfter(10));
    }

    @Test
    void aNodeThatIsBeingRemovedKeepsNothing()
    {
        usable = 0b1101;
        assertEquals(List.of(), updatesAfter(10));
    }

    @Test
    void theNodeThatTheOptionsNameAsLeaderStays()
    {
        options = options.withLeader(2);
        assertEquals(List.of(), updatesAfter(10));
    }

    @Test
    void theSpreadOverZonesDoesNotGetWorse()
    {
        zones = zones.with(0, new Site("a", 0)).with(1, new Site("a", 0));
        assertEquals(List.of(), updatesAfter(10));
    }

    @Override
    public long stranded(final int id)
    {
        return stranded;
    }

    @Override
    public Local replica(final int id)
    {
        return new Local(false, false, 0, FOUR_VOTERS, true, ALL, null, false);
    }

    @Override
    public void change(final int id, final int epoch, final MemberOrder order)
    {
        // The log rejects every change.
    }

    @Override
    public Local nodes()
    {
        throw new UnsupportedOperationException();
    }

    @Override
    public Collection<Integer> ids()
    {
        throw new UnsupportedOperationException();
    }

    @Override
    public void found(final CatalogEntry entry, final long founders)
    {
        throw new UnsupportedOperationException();
    }

    @Override
    public void join(final CatalogEntry entry)
    {
        throw new UnsupportedOperationException();
    }

    @Override
    public void delete(final int id)
    {
        throw new UnsupportedOperationException();
    }
}
