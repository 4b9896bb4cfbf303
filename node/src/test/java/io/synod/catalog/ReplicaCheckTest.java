// SPDX-License-Identifier: Apache-2.0
package io.synod.catalog;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;

import io.synod.LogOptions;
import io.synod.client.catalog.CatalogEntry;
import io.synod.client.catalog.LogMembership;
import io.synod.client.catalog.Placement;
import io.synod.client.catalog.Request;
import io.synod.client.catalog.Update;
import io.synod.transport.client.LogNote;
import io.synod.transport.client.MemberOrder;

import static io.synod.transport.client.LogNote.Kind.MISSING;
import static io.synod.transport.client.LogNote.Kind.NO_MAJORITY;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** When member 2 of three is ready, and what it reports until then. */
final class ReplicaCheckTest implements Replicas
{
    private static final int LOG = 2;
    private static final long ALL = 0b111;
    private static final Local WAITING = new Local(false, true, 0, LogMembership.NONE, false, 0, null, false);
    private static final Local FAILED = new Local(false, false, 0, LogMembership.NONE, false, 0, "it failed", false);

    private final Catalog catalog = new Catalog();
    private final Map<Integer, Local> locals = new HashMap<>();
    private ReplicaCheck check = new ReplicaCheck(2, this);
    private long heard = ALL;
    private long nowNs;

    ReplicaCheckTest()
    {
        update(new Update.Report(Catalog.ID, new LogMembership(1, ALL, 0)));
        locals.put(Catalog.ID, admitted(ALL, 0));
    }

    private static Local admitted(final long voters, final long learners)
    {
        return new Local(false, false, 0, new LogMembership(1, voters, learners), false, ALL, null, false);
    }

    private void update(final Update update)
    {
        catalog.apply(catalog.revision() + 1, new Request.Updates(List.of(update)));
    }

    private void addLog(final long voters)
    {
        update(new Update.Restored(LOG, "orders", LogOptions.defaults(), new Placement(voters, 0, 0)));
    }

    private void want(final long voters)
    {
        update(new Update.Place(LOG, catalog.entry(LOG).revision(), new Placement(voters, 0, 0)));
    }

    private void expect(final boolean isReady, final LogNote.Kind... kinds)
    {
        final ReplicaCheck.Result result = check.check(catalog, true, true, nowNs);
        assertEquals(isReady, result.unreadiness().isEmpty(), result.toString());
        assertEquals(List.of(kinds), result.notes().stream().map(LogNote::kind).toList());
        assertFalse(result.unreadiness().contains("orders"));
    }

    private boolean isReadyWithoutCatalog()
    {
        final boolean isReadyAtOnce = check.check(catalog, false, false, nowNs).unreadiness().isEmpty();
        nowNs += ReplicaCheck.TIMEOUT_NS;
        assertFalse(isReadyAtOnce);
        return check.check(catalog, false, false, nowNs).unreadiness().isEmpty();
    }

    @Test
    void aReplacedMemberIsReadyOnlyWhenItVotesAgain()
    {
        addLog(ALL);
        expect(false, MISSING);
        locals.put(LOG, WAITING);
        update(new Update.Apply(LOG, 2, true, true));
        nowNs += 10 * ReplicaCheck.TIMEOUT_NS;
        expect(false, MISSING);
        locals.put(LOG, admitted(0b011, 0b100));
        update(new Update.Report(LOG, new LogMembership(2, 0b011, 0b100)));
        update(new Update.Apply(LOG, 2, false, false));
        expect(false, MISSING);
        locals.put(LOG, admitted(ALL, 0));
        update(new Update.Report(LOG, new LogMembership(3, ALL, 0)));
        expect(true);
    }

    @Test
    void aVoterOfTheMainLogMustVoteInTheCatalog()
    {
        locals.put(Catalog.ID, admitted(0b011, 0b100));
        expect(false, MISSING);
    }

    @Test
    void aCatalogThatIsCatchingUpIsBehindAndOnlyALostOneIsMissing()
    {
        assertEquals(LogNote.Kind.BEHIND, check.check(catalog, false, true, nowNs).notes().get(0).kind());
        locals.put(Catalog.ID, WAITING);
        assertEquals(MISSING, check.check(catalog, false, true, nowNs).notes().get(0).kind());
    }

    @Test
    void aMemberThatHasLostTheCatalogIsNeverExcusedButAFounderIs()
    {
        locals.put(Catalog.ID, WAITING);
        assertFalse(isReadyWithoutCatalog());
        locals.put(Catalog.ID, new Local(false, false, ALL, LogMembership.NONE, false, 0, null, false));
        assertTrue(isReadyWithoutCatalog());
    }

    @Test
    void aLogWithoutAMajorityIsExcusedAfterAWhileAndCountsAgainWhenItHasOne()
    {
        addLog(ALL);
        update(new Update.Apply(LOG, 2, true, false));
        heard = 0b110;
        expect(false, NO_MAJORITY);
        nowNs += ReplicaCheck.TIMEOUT_NS;
        expect(true, NO_MAJORITY);
        heard = ALL;
        expect(false, MISSING);
    }

    @Test
    void theLossOfALogsOnlyReplicaIsReportedAlthoughItsMemberRuns()
    {
        addLog(0b010);
        update(new Update.Apply(LOG, 1, true, true));
        expect(true, NO_MAJORITY);
    }

    @Test
    void aLogThatOnlyMovesHereDoesNotCount()
    {
        addLog(0b1011);
        want(ALL);
        expect(true);
    }

    @Test
    void aFurtherReplicaIsReportedButKeepsAServingMemberReady()
    {
        addLog(0b001);
        expect(true);
        want(ALL);
        expect(true);
        expect(true, MISSING);
    }

    @Test
    void aServingMemberStaysReadyThroughAnAlterationButNotThroughTheLossOfAReplica()
    {
        addLog(ALL);
        locals.put(LOG, admitted(ALL, 0));
        expect(true);
        locals.put(LOG, Local.BUSY);
        expect(true);
        locals.put(LOG, WAITING);
        expect(false, MISSING);
    }

    @Test
    void aStoredReplicaThatCannotOpenIsExcusedUnlessItIsBeingReplaced()
    {
        addLog(ALL);
        locals.put(LOG, FAILED);
        check = new ReplicaCheck(2, this);
        expect(false, MISSING);
        nowNs += ReplicaCheck.TIMEOUT_NS;
        expect(true, MISSING);
        update(new Update.Apply(LOG, 2, true, false));
        expect(false, MISSING);
    }

    @Override
    public Local nodes()
    {
        return new Local(false, false, 0, new LogMembership(1, ALL, 0), false, heard | 0b1000, null, false);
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
        throw new AssertionError("the check only reads");
    }

    @Override
    public void join(final CatalogEntry entry)
    {
        throw new AssertionError("the check only reads");
    }

    @Override
    public void delete(final int id)
    {
        throw new AssertionError("the check only reads");
    }

    @Override
    public void change(final int id, final int epoch, final MemberOrder order)
    {
        throw new AssertionError("the check only reads");
    }
}
