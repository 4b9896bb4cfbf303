// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import io.synod.SynodException;
import io.synod.fuzz.FuzzTarget;
import io.synod.fuzz.Messages;
import io.synod.services.events.EventQuery;
import io.synod.services.json.Schema;
import io.synod.services.state.InitialValues;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

/**
 * Fuzzes the snapshot of a service: its context, timers, presences, events and the graph of its fields. A service that
 * has restored one must be able to run commands and timers, and its next snapshot must survive a round trip.
 */
class ServiceSnapshotsFuzzTest extends FuzzTarget
{
    private static final int SCHEMA_OFFSET = Long.BYTES + Integer.BYTES;
    /** Only an activation has the initial values. */
    private static final byte[] SCHEMA =
        Schema.parse(Depot.create().schema()).without(InitialValues::isElement).toBytes();
    /** More than the timers and presences of the seeds. */
    private static final int TIMER_IDS = 8;

    private static final int AS_IT_IS = 0;
    /** The target inserts the schema, because nearly every mutation of that makes the snapshot incompatible. */
    private static final int WITHOUT_SCHEMA = 1;
    private static final int TAGS = 2;

    @Override
    protected List<byte[]> seeds() throws IOException
    {
        final List<byte[]> seeds = new ArrayList<>();
        final Host<Depot.State> host = Host.active(Depot.create());
        seeds.add(Messages.tagged(AS_IT_IS, new Host<>(Depot.create()).snapshot()));
        seeds.add(Messages.tagged(AS_IT_IS, host.snapshot()));
        seeds.add(Messages.tagged(AS_IT_IS, new Host<>(Depot.create()).activateInFormat1(host.service).snapshot()));
        for (final String command : Depot.COMMANDS)
        {
            host.command(command);
            final byte[] snapshot = host.snapshot();
            final int rest = SCHEMA_OFFSET + Integer.BYTES + SCHEMA.length;
            seeds.add(Messages.tagged(WITHOUT_SCHEMA, ByteBuffer.allocate(SCHEMA_OFFSET + snapshot.length - rest)
                .put(snapshot, 0, SCHEMA_OFFSET).put(snapshot, rest, snapshot.length - rest).array()));
        }
        return seeds;
    }

    private static byte[] withSchema(final byte[] snapshot)
    {
        final int head = Math.min(SCHEMA_OFFSET, snapshot.length);
        return ByteBuffer.allocate(snapshot.length + Integer.BYTES + SCHEMA.length).put(snapshot, 0, head)
            .putInt(SCHEMA.length).put(SCHEMA).put(snapshot, head, snapshot.length - head).array();
    }

    @Override
    protected boolean accepts(final byte[] input) throws Exception
    {
        return Depot.withoutLogging(() -> restore(input));
    }

    private static boolean restore(final byte[] input) throws IOException
    {
        final byte[] snapshot = Messages.untagged(input);
        final Host<Depot.State> host = new Host<>(Depot.create());
        try
        {
            host.service.restore(
                new ByteArrayInputStream(Messages.tagOf(input, TAGS) == AS_IT_IS ? snapshot : withSchema(snapshot)));
        }
        catch (final IOException | SynodException ex)
        {
            return false;
        }

        final byte[] next = host.snapshot();
        final Host<Depot.State> other = host.restoredAs(Depot.create());
        assertArrayEquals(next, other.snapshot());
        assertEquals(exercise(host), exercise(other));
        assertEquals(host.service.digest(), other.service.digest());
        return true;
    }

    /** Returns the responses. */
    private static List<Object> exercise(final Host<?> host)
    {
        final List<Object> responses = new ArrayList<>();
        responses.add(host.command("{'@renew':['ann',7]}"));
        for (int id = 0; id < TIMER_IDS; id++)
        {
            host.service.onTimer(id, host.timeNs + TimeUnit.HOURS.toNanos(2));
        }
        Depot.COMMANDS.forEach(command -> responses.add(host.command(command)));
        Depot.QUERIES.forEach(query -> responses.add(host.query(query)));
        responses.add(ByteBuffer.wrap(
            host.query(EventQuery.encode(EventQuery.OLDEST, List.of(EventQuery.keyBytes("ann"))), false)));
        return responses;
    }
}
