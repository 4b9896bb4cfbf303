// SPDX-License-Identifier: Apache-2.0
package io.synod.catalog;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.synod.LogOptions;
import io.synod.LogSurvivors.State;
import io.synod.client.catalog.CatalogCodec;
import io.synod.client.catalog.LogMembership;
import io.synod.client.catalog.Placement;
import io.synod.client.catalog.ReplicaReport;
import io.synod.client.catalog.Request;
import io.synod.client.catalog.Status;
import io.synod.client.catalog.Update;
import io.synod.protocol.MemberSet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The catalog's rules for the recovery of a log with the voters 0, 1 and 2. */
final class RecoveryTest
{
    private static final int ID = 2;
    private static final LogMembership OLD = new LogMembership(1, 0b111, 0);

    private final Catalog catalog = new Catalog();

    @BeforeEach
    void createLog()
    {
        apply(new Request.Create("log", LogOptions.defaults(), 1));
        update(new Update.Place(ID, catalog.revision(), new Placement(0b111, 0, 0)));
        update(new Update.Report(ID, OLD));
    }

    private Status apply(final Request request)
    {
        return catalog.apply(catalog.revision() + 1, CatalogCodec.decodeRequest(CatalogCodec.encode(request)));
    }

    private void update(final Update update)
    {
        assertEquals(Status.OK, apply(new Request.Updates(List.of(update))));
    }

    private static ReplicaReport finding(final int node, final State state, final long ballot, final long last)
    {
        return new ReplicaReport(node, state, state == State.RUNNING ? OLD : LogMembership.NONE,
            state == State.RUNNING ? MemberSet.of(node) : 0, new ReplicaReport.Contents(ballot, last, last - 5), "");
    }

    /** Returns the round. */
    private long examine(final ReplicaReport... findings)
    {
        apply(new Request.Examine("log"));
        final long round = catalog.revision();
        Stream.of(findings).forEach(finding -> update(new Update.Respond(ID, round, finding)));
        update(new Update.Conclude(ID, round));
        return round;
    }

    private int best(final ReplicaReport... findings)
    {
        examine(findings);
        return catalog.recovery(ID).survivors(catalog.entry(ID)).best().orElseThrow().member();
    }

    @Test
    void theSurvivorOfTheLatestLeaderWinsUnlessItLacksDecidedCommands()
    {
        assertEquals(1, best(finding(0, State.RUNNING, 7, 20), finding(1, State.DAMAGED, 8, 18)));
        assertEquals(0, best(finding(0, State.RUNNING, 7, 20), finding(1, State.DAMAGED, 8, 14)));
        assertEquals(1, best(finding(0, State.DAMAGED, 7, 20), finding(1, State.RUNNING, 7, 20)));
    }

    @Test
    void aMajorityThatRunsOrCanBeRestartedIsNotRecovered()
    {
        for (final State state : List.of(State.RUNNING, State.STOPPED))
        {
            final long round = examine(finding(0, State.RUNNING, 7, 20), finding(1, state, 7, 20));
            assertEquals(Status.CONFLICT, apply(new Request.Recover("log", round, 0, 9)));
        }
    }

    @Test
    void anOrderNeedsTheLastInquiryAndAnUnchangedMembership()
    {
        final long first = examine(finding(0, State.RUNNING, 7, 20));
        final long second = examine(finding(0, State.RUNNING, 7, 20));
        assertEquals(Status.CONFLICT, apply(new Request.Recover("log", first, 0, 9)));
        assertEquals(Status.CONFLICT, apply(new Request.Recover("log", second, 1, 9)));
        update(new Update.Report(ID, new LogMembership(2, 0b111, 0b1000)));
        assertEquals(Status.CONFLICT, apply(new Request.Recover("log", second, 0, 9)));
    }

    @Test
    void onlyTheSurvivorOfTheLastOrderEndsARecovery() throws IOException
    {
        final Request order = new Request.Recover("log", examine(finding(0, State.RUNNING, 7, 20)), 0, 9);
        assertEquals(Status.OK, apply(order));
        final int firstEpoch = catalog.recovery(ID).order().firstEpoch();
        assertEquals(Status.OK, apply(order));
        assertEquals(firstEpoch, catalog.recovery(ID).order().firstEpoch());
        assertEquals(Status.OK, apply(new Request.Recover("log", examine(finding(1, State.STOPPED, 7, 9)), 1, 10)));

        update(new Update.Report(ID, new LogMembership(OLD.epoch() + 1, 0b110, 0)));
        update(new Update.Report(ID, new LogMembership(firstEpoch, 0b001, 0)));
        assertEquals(OLD, catalog.entry(ID).actual());
        assertFalse(catalog.entry(ID).isSettled());

        examine(finding(2, State.DAMAGED, 7, 9));
        final ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
        catalog.writeTo(new DataOutputStream(snapshot));
        final Catalog copy = new Catalog();
        copy.readFrom(new DataInputStream(new ByteArrayInputStream(snapshot.toByteArray())));
        assertEquals(catalog.recovery(ID), copy.recovery(ID));

        update(new Update.Report(ID, new LogMembership(catalog.recovery(ID).order().firstEpoch(), 0b010, 0)));
        assertEquals(new Placement(0b010, 0, 1), catalog.entry(ID).wanted());
        assertTrue(catalog.entry(ID).isSettled());
    }

    @Test
    void aReplicaThatCannotOpenIsKeptWhenTheLogContinuesWithoutIt()
    {
        apply(new Request.Recover("log", examine(finding(1, State.RUNNING, 7, 20)), 1, 9));
        update(new Update.Report(ID, new LogMembership(catalog.recovery(ID).order().firstEpoch(), 0b010, 0)));
        final List<String> calls = new ArrayList<>();
        final Salvage salvage = (Salvage)Proxy.newProxyInstance(getClass().getClassLoader(),
            new Class<?>[] {Salvage.class}, (proxy, method, arguments) ->
            {
                calls.add(method.getName());
                return null;
            });
        final Replicas.Local failed =
            new Replicas.Local(false, false, 0b111, LogMembership.NONE, false, 0, "disk full", false);

        assertTrue(new Recoverer(0, salvage).recover(catalog.entry(ID), catalog.recovery(ID), failed, List.of()));

        assertEquals(List.of("setAside"), calls);
    }
}
