// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.fuzz.FuzzTarget;
import io.synod.fuzz.Messages;
import io.synod.services.calls.Codecs;
import io.synod.services.contract.Refusal;
import io.synod.services.contract.Responses;
import io.synod.services.contract.ServiceInterface;
import io.synod.services.contract.ServiceMethod;
import io.synod.services.contract.ShapeMapping;
import io.synod.services.events.EventPage;
import io.synod.services.events.EventQuery;
import io.synod.services.json.Mappers;
import io.synod.services.json.Schema;
import io.synod.services.runtime.RequestReader;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Fuzzes the commands and queries of a service. Any client that may append can send them, and an exception would stop
 * every member. The decoder of plain requests must agree with Jackson, and a member that has restored a snapshot must
 * respond like one that has not.
 */
class ServiceRequestsFuzzTest extends FuzzTarget
{
    private static final ServiceInterface SERVICE = ServiceClient.stubOf(Depot.class).service;
    private static final RequestReader READER = new RequestReader(SERVICE, SERVICE.schema,
        new ShapeMapping(SERVICE, Codecs.ofMember(SERVICE.shapes, Schema.parse(Depot.create().schema()))));
    private static final ObjectMapper JSON = Mappers.forClients(SERVICE.schema);
    private static final String PREFIX = "an";

    private static final int COMMAND = 0;
    private static final int QUERY = 1;
    private static final int TIME = 2;
    private static final int TAGS = 3;

    @Override
    protected List<byte[]> seeds()
    {
        final List<byte[]> queries = new ArrayList<>(Depot.QUERIES.stream().map(Host::bytesOf).toList());
        queries.add(EventQuery.encode(EventQuery.OLDEST, List.of(EventQuery.keyBytes("ann"))));
        final List<byte[]> seeds = new ArrayList<>();
        for (int i = 0; i < Depot.COMMANDS.size(); i++)
        {
            seeds.add(Messages.join(List.of(
                Messages.tagged(COMMAND, Host.bytesOf(Depot.COMMANDS.get(Math.max(0, i - 1)))),
                Messages.tagged(COMMAND, Host.bytesOf(Depot.COMMANDS.get(i))),
                new byte[]{TIME},
                Messages.tagged(QUERY, queries.get((i + queries.size() - 1) % queries.size())))));
        }
        return seeds;
    }

    @Override
    protected boolean accepts(final byte[] input) throws Exception
    {
        return Depot.withoutLogging(() -> serve(input));
    }

    private static boolean serve(final byte[] input) throws IOException
    {
        final List<byte[]> messages = Messages.split(input);
        final Host<Depot.State> host = Host.active(Depot.create());
        Host<Depot.State> other = Host.active(Depot.create());
        boolean isAccepted = true;
        for (int i = 0; i < messages.size(); i++)
        {
            final int tag = Messages.tagOf(messages.get(i), TAGS);
            final byte[] request = Messages.untagged(messages.get(i));
            if (tag == TIME)
            {
                host.pass(Duration.ofMillis(1200));
                other.pass(Duration.ofMillis(1200));
            }
            else
            {
                final byte[] response = send(host, tag, request);
                assertArrayEquals(response, send(other, tag, request));
                assertEquals(outcomeOf(READER::readAny, request), outcomeOf(READER::read, request));
                isAccepted &= isResult(response);
                checkRights(host, request);
            }
            other = i == messages.size() / 2 ? other.restoredAs(Depot.create()) : other;
        }
        assertEquals(host.service.digest(), other.service.digest());
        assertEquals(host.timers, other.timers);
        assertArrayEquals(host.snapshot(), host.restoredAs(Depot.create()).snapshot());
        return isAccepted;
    }

    private static byte[] send(final Host<?> host, final int tag, final byte[] request)
    {
        return tag == COMMAND ? host.command(request) : host.query(request, false);
    }

    private interface Decoder
    {
        RequestReader.Call read(byte[] bytes, int length) throws Refusal;
    }

    private static String outcomeOf(final Decoder decoder, final byte[] request) throws IOException
    {
        try
        {
            final RequestReader.Call call = decoder.read(request, request.length);
            final StringBuilder text = new StringBuilder(call.method().name);
            for (int i = 0; i < call.arguments().length; i++)
            {
                final ServiceMethod.Value parameter = call.method().parameters.get(i);
                text.append(' ')
                    .append(JSON.writerFor(parameter.type()).writeValueAsString(parameter.unwrap(call.arguments()[i])));
            }
            return text.toString();
        }
        catch (final Refusal refusal)
        {
            return refusal.code + ": " + refusal.getMessage();
        }
    }

    private static boolean isResult(final byte[] response) throws IOException
    {
        if (EventPage.isOne(response))
        {
            final EventPage page = EventPage.decode(response);
            long position = page.floor();
            for (final EventPage.Item item : page.items())
            {
                assertTrue(item.position() > position && item.position() <= page.through());
                assertNotNull(Host.responsesOf(Depot.class).decodeEvent(item.json(), Object.class));
                position = item.position();
            }
            return true;
        }
        final JsonNode fields = JSON.readTree(response);
        assertTrue(fields.get("sequence").isIntegralNumber());
        return !fields.has(Responses.ERROR);
    }

    /** Credentials with a prefix allow only presences and events with that prefix. */
    private static void checkRights(final Host<?> host, final byte[] request) throws IOException
    {
        final List<String> refusals = new ArrayList<>();
        host.service.limit().confined(PREFIX, new UnsafeBuffer(request), 0, request.length, refusals::add);
        if (refusals.isEmpty() && EventQuery.isOne(request, request.length))
        {
            EventPage.decode(host.query(request, false)).items()
                .forEach(item -> assertTrue(item.key().isEmpty() || item.key().startsWith(PREFIX)));
        }
        else if (refusals.isEmpty())
        {
            final JsonNode call = JSON.readTree(request);
            assertTrue(call.size() == 1 && call.fieldNames().next().startsWith("@"));
            assertTrue(call.elements().next().get(0).textValue().startsWith(PREFIX));
        }
    }
}
