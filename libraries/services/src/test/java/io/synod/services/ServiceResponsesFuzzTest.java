// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;

import com.fasterxml.jackson.databind.ObjectMapper;

import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.fuzz.FuzzTarget;
import io.synod.fuzz.Messages;
import io.synod.services.client.ResponseDecoder;
import io.synod.services.client.ServiceStub;
import io.synod.services.contract.EncodedCall;
import io.synod.services.contract.ServiceMethod;
import io.synod.services.events.EventPage;
import io.synod.services.events.EventQuery;
import io.synod.services.json.Mappers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;

/**
 * Fuzzes what the client of a service decodes: responses to calls, and pages of events. A log with another state
 * machine can send anything. The caller must get a result, a declared exception or a {@link SynodException}, and the
 * decoder of plain responses must agree with Jackson.
 */
class ServiceResponsesFuzzTest extends FuzzTarget
{
    private static final ServiceStub<Depot> STUB = ServiceClient.stubOf(Depot.class);
    private static final ResponseDecoder CODEC = STUB.responses;
    private static final ObjectMapper JSON = Mappers.forClients(STUB.service.schema);
    /** The input's tag selects one of these. The tag after them stands for a query for events. */
    private static final List<EncodedCall> CALLS = Stream.<ServiceStub.Action<Depot>>of(
        depot -> depot.count("tea", 1, 2), depot -> depot.count("tea", 101, 2),
        depot -> depot.remind(Duration.ZERO, new Depot.Left("ann")), depot -> depot.find(Optional.of("ann")),
        depot -> depot.find(Optional.of("bob")), depot -> depot.find(Optional.empty()), Depot::names, Depot::first)
        .map(STUB::recordAction).toList();

    @Override
    protected List<byte[]> seeds()
    {
        final Host<Depot.State> host = Host.active(Depot.create());
        Depot.COMMANDS.forEach(host::command);
        host.pass(Duration.ofMillis(1200));
        final List<byte[]> seeds = new ArrayList<>();
        for (final EncodedCall call : CALLS)
        {
            seeds.add(Messages.tagged(seeds.size(),
                call.method().isCommand ? host.command(call.request()) : host.query(call.request(), false)));
        }
        for (final String key : List.of("ann", "bob", "nobody"))
        {
            seeds.add(Messages.tagged(CALLS.size(),
                host.query(EventQuery.encode(EventQuery.OLDEST, List.of(EventQuery.keyBytes(key))), false)));
        }
        return seeds;
    }

    @Override
    protected boolean accepts(final byte[] input) throws IOException
    {
        final int tag = Messages.tagOf(input, CALLS.size() + 1);
        final byte[] response = Messages.untagged(input);
        if (tag == CALLS.size())
        {
            return hasEvents(response);
        }
        final Object outcome = outcomeOf(CALLS.get(tag), response);
        // The plain decoder gives up at a space.
        assertEquals(outcomeOf(CALLS.get(tag), Messages.tagged(' ', response)), outcome);
        return !(outcome instanceof Reason);
    }

    /** Returns the text of a result or of a declared exception, or else the reason of the failure. */
    private static Object outcomeOf(final EncodedCall call, final byte[] response) throws IOException
    {
        final Result<Object> result;
        try
        {
            result = CODEC.<Result<Object>>completionOf(call, Result::new).apply(response, null).join();
        }
        catch (final CompletionException ex)
        {
            return ex.getCause() instanceof Depot.Full full ? full.toString() :
                assertInstanceOf(SynodException.class, ex.getCause()).reason();
        }
        final ServiceMethod method = call.method();
        if (method.isVoid())
        {
            return "void at " + result.sequence();
        }
        return JSON.writerFor(method.result.type()).writeValueAsString(method.result.unwrap(result.value())) +
            " at " + result.sequence();
    }

    private static boolean hasEvents(final byte[] response)
    {
        if (!EventPage.isOne(response))
        {
            assertNotNull(CODEC.failureOf(response));
            return false;
        }
        try
        {
            for (final EventPage.Item item : EventPage.decode(response).items())
            {
                // A listener for one type gets exactly the events of that type.
                final Object notice = CODEC.decodeEvent(item.json(), Depot.Left.class);
                final Object event = CODEC.decodeEvent(item.json(), Object.class);
                assertEquals(event instanceof Depot.Left ? event : null, notice);
            }
            return true;
        }
        catch (final SynodException ex)
        {
            assertEquals(Reason.UNDECODABLE, ex.reason());
            return false;
        }
    }
}
