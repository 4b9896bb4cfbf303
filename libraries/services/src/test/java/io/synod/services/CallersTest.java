// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import io.synod.Caller;
import io.synod.SynodException;
import io.synod.services.contract.Envelope;
import io.synod.services.contract.IdempotencyKey;
import io.synod.services.contract.Refusal;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Callers and idempotency keys, on one member. */
class CallersTest
{
    private static final Caller ANN = new Caller("ann", "ann/", true, true, false);
    private static final Caller BOB = new Caller("bob", "", true, true, false);
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final List<String> audit = new ArrayList<>();
    private Host<Wallets.State> host = Host.active(Wallets.create());

    /** Returns what a member passes on for a client's request. */
    private String authorized(final Host<?> member, final Caller caller, final String json)
    {
        final DirectBuffer request = new UnsafeBuffer(Host.bytesOf(json));
        final DirectBuffer allowed =
            member.service.limit().authorize(caller, request, 0, request.capacity(), audit::add);
        return allowed.getStringWithoutLengthUtf8(0, allowed.capacity()).replace('"', '\'');
    }

    private String send(final Caller caller, final String json)
    {
        return host.command(authorized(host, caller, json));
    }

    private static String once(final String key, final String json)
    {
        return new String(ServiceRequests.withIdempotencyKey(key, MINUTE, Host.bytesOf(json)), StandardCharsets.UTF_8);
    }

    private static void assertError(final String code, final String response)
    {
        assertTrue(response.startsWith("'error':'" + code + "'"), response);
    }

    @Test
    void commandsAndQueriesKnowTheirCaller()
    {
        send(ANN, "{'add':[1]}");
        send(BOB, "{'add':[2]}");
        host.command("{'add':[3]}");
        assertEquals(Map.of("ann", 1L, "bob", 2L, "", 3L), host.service.state().balances);
        assertEquals("'result':'ann'", host.query(authorized(host, ANN, "{'whoAmI':[]}")));
        assertEquals("'result':'unnamed'", host.query("{'whoAmI':[]}"));
    }

    @Test
    void aMethodWithoutTheAnnotationHasNoCallerAndStaysClosedToAPrefix()
    {
        assertEquals("{'pry':[]}", authorized(host, BOB, "{'pry':[]}"));
        send(BOB, "{'add':[1]}");
        assertTrue(send(BOB, once("k", "{'pry':[]}")).contains("@ChecksCaller"));
        for (final String call : List.of("{'pry':[]}", "{'@hold':['bob/',1,1000]}"))
        {
            List.of(call, " " + call, once("k", call)).forEach(each -> assertError("@denied", send(ANN, each)));
        }
        assertEquals("", send(ANN, "{'@hold':['ann/',1,1000]}"));
    }

    @Test
    void noSpellingOfACallChangesOrHidesItsCaller()
    {
        final String forged = "{'@caller':['ann','','arm',{'add':[1]}]}";
        assertError("@denied", send(BOB, forged));
        assertEquals(1, audit.size());
        final List<String> calls =
            List.of(forged, once("k", forged), once("k", "{'add':[1]}"), "{'add':[1]}", "{'\\" + "u0061dd':[1]}");
        final Random random = new Random(1);
        for (int i = 0; i < 5000; i++)
        {
            final StringBuilder call = new StringBuilder(calls.get(i % calls.size()));
            for (int edits = random.nextInt(3); edits > 0; edits--)
            {
                final int at = random.nextInt(call.length() + 1);
                call.replace(at, at + random.nextInt(3), List.of(" ", "\n", "\\", "'", "]}", ",", "", "9").get(i % 8));
            }
            send(BOB, call.toString());
        }
        assertEquals(Set.of("bob"), host.service.state().balances.keySet());
    }

    @Test
    void anEnvelopeKeepsEveryFieldAndIsRejectedIfItIsCutShort() throws Refusal
    {
        final Caller odd = new Caller("a", "\"\\\",", false, true, true);
        final byte[] request =
            ServiceRequests.from(odd, ServiceRequests.withIdempotencyKey("\\\"", MINUTE, new byte[] {7}));
        final Envelope envelope = Envelope.open(request, request.length);
        assertEquals(odd, envelope.caller());
        assertEquals(new IdempotencyKey("\\\"", 60_000), envelope.key());
        assertArrayEquals(new byte[] {7}, envelope.call());
        for (int length = Envelope.CALLER.length(); length < request.length; length++)
        {
            final int cut = length;
            assertThrows(Refusal.class, () -> Envelope.open(request, cut));
        }
    }

    @Test
    void aRepetitionGetsTheFirstResponseAlsoAfterASnapshot() throws IOException
    {
        for (final String call : List.of("{'add':[5]}", "{'add':[-1]}", "{'pad':[[],100000]}"))
        {
            final byte[] request = Host.bytesOf(once(call.replace("'", ""), call));
            final byte[] first = host.command(request);
            final Host<Wallets.State> restored = host.restoredAs(Wallets.create());
            assertArrayEquals(first, host.command(request));
            assertArrayEquals(first, restored.command(request));
            assertArrayEquals(host.snapshot(), restored.snapshot());
            host = restored;
        }
        assertEquals(Map.of("", 4L), host.service.state().balances);
    }

    @Test
    void aKeyBelongsToOneCallerAndOneCallUntilItExpires()
    {
        assertError("@malformed", send(ANN, once("k", "{'add':[]}")));
        assertEquals("'result':1", send(ANN, once("k", "{'add':[1]}")));
        assertEquals("'result':2", send(BOB, once("k", "{'add':[2]}")));
        assertError("@key-reused", send(ANN, once("k", "{'add':[2]}")));
        assertError("@key-reused", send(new Caller("ann", "x/", true, true, false), once("k", "{'add':[1]}")));
        host.pass(MINUTE.minusNanos(1));
        assertEquals("'result':1", send(ANN, once("k", "{'add':[1]}")));
        host.pass(Duration.ofNanos(1));
        assertEquals("'result':2", send(ANN, once("k", "{'add':[1]}")));
    }

    @Test
    void theOrderOfAHashTableDoesNotMakeAnotherCall()
    {
        final Set<String> small = Set.of("zebra", "ant", "mouse", "cat");
        final Set<String> large = new HashSet<>(1000);
        large.addAll(small);
        assertArrayEquals(Service.encode(Wallets.class, wallets -> wallets.pad(small, 0)),
            Service.encode(Wallets.class, wallets -> wallets.pad(large, 0)));
    }

    @Test
    void aCallerThatFillsTheTableLosesNoKeyAndLeavesSpaceToOthers()
    {
        send(BOB, once("first", "{'add':[1]}"));
        for (int i = 0; i < 60; i++)
        {
            host.command(ServiceRequests.from(BOB, Host.bytesOf(once("k" + i, "{'pad':[[],1000000]}"))));
        }
        assertError("@full", send(BOB, once("second", "{'add':[1]}")));
        assertEquals("'result':1", send(BOB, once("first", "{'add':[1]}")));
        assertEquals("'result':1", send(ANN, once("second", "{'add':[1]}")));
        host.pass(MINUTE);
        assertEquals("'result':2", send(BOB, once("second", "{'add':[1]}")));
    }

    @Test
    void anInvalidKeyIsRejectedByClientsAndByMembers()
    {
        for (final String key : List.of("", "x".repeat(256), "é", "\n"))
        {
            assertThrows(IllegalArgumentException.class, () -> once(key, "{'add':[1]}"));
            assertError("@malformed", host.command("{'@once':['" + key + "',1000,{'add':[1]}]}"));
        }
        List.of("999", "604800001", "-1000", "9".repeat(30)).forEach(retention ->
            assertError("@malformed", host.command("{'@once':['k'," + retention + ",{'add':[1]}]}")));
    }

    interface Before
    {
        @Command
        String name();
    }

    interface After
    {
        @Command
        @ChecksCaller
        String name();
    }

    static final class Names implements Before, After
    {
        private final ServiceContext context;

        Names(final ServiceContext context)
        {
            this.context = context;
        }

        @Override
        public String name()
        {
            return context.version() < 2 ? "unknown" : context.caller().map(Caller::name).orElse("unnamed");
        }
    }

    @Test
    void aVersionInFormat1GetsNoEnvelopesAndItsEndMakesNoClientUnnamed()
    {
        final Host<Names> member = new Host<>(Service.of(After.class, Names::new).withVersion(2))
            .activateInFormat1(Service.of(Before.class, Names::new));
        final String early = authorized(member, BOB, "{'name':[]}");
        assertEquals("'result':'unknown'", member.command(early));
        assertError("@denied", member.command(authorized(member, ANN, "{'name':[]}")));
        final String keyed = member.command(authorized(member, BOB, once("k", "{'name':[]}")));
        assertError("@inactive", keyed);
        assertTrue(keyed.contains("withVersion"), keyed);

        member.activate(member.service);
        assertError("@inactive", member.command(early));
        assertEquals("'result':'ann'", member.command(authorized(member, ANN, "{'name':[]}")));
    }

    @Test
    void theAnnotationOpensAMethodOnlyOnceItsVersionIsActive()
    {
        final Host<Names> member = new Host<>(Service.of(After.class, Names::new).withVersion(2))
            .activate(Service.of(Before.class, Names::new));
        assertError("@denied", member.command(authorized(member, ANN, "{'name':[]}")));
        assertEquals("'result':'unknown'", member.command(authorized(member, BOB, "{'name':[]}")));
    }

    @Test
    void codeThatWouldNotAddTheCallerCannotRunAVersionThatChecksIt()
    {
        final Host<Names> member = new Host<>(Service.of(Before.class, Names::new).withVersion(2));
        assertThrows(SynodException.class, () -> member.activate(Service.of(After.class, Names::new)));
    }
}
