// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.synod.Caller;
import io.synod.services.contract.Refusal;
import io.synod.services.contract.ServiceInterface;
import io.synod.services.events.EventQuery;
import io.synod.services.runtime.RequestReader;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class CallsTest
{
    private static final Shop.Order ORDER = new Shop.Order("tea", 2, Shop.Size.LARGE,
        new Shop.Card(new UUID(1, 2), LocalDate.of(2030, 1, 31)), Set.of("a"), Map.of(Shop.Size.SMALL, List.of(0.002)));

    private final Host<Shop.State> host = Host.active(Shop.create());

    @Test
    void argumentsAndResultsArriveUnchanged() throws Exception
    {
        assertEquals(1L, host.<Shop, Long>call(Shop.class, shop -> shop.order("ann", ORDER)));
        assertEquals(Optional.of(ORDER), host.call(Shop.class, shop -> shop.last(Optional.of("ann"))));
        assertEquals(Optional.empty(), host.call(Shop.class, shop -> shop.last(Optional.empty())));
    }

    @Test
    void aRequestIsReadableAndOmitsWhatIsNullOrZero()
    {
        final Shop.Order order = new Shop.Order("", 0, null, new Shop.Cash(BigDecimal.TEN), Set.of(), null);
        assertArrayEquals(Host.bytesOf("{'order':['ann',{'item':'','payment':{'Cash':{'amount':10}},'tags':[]}]}"),
            Service.encode(Shop.class, shop -> shop.order("ann", order)));
    }

    @Test
    void hashTablesInResultsHaveTheSameOrderEverywhere()
    {
        final String expected = "'result':{'ant':[1,2,3],'mouse':[1,2,3],'zebra':[1,2,3]}";
        assertEquals(expected, host.query("{'unordered':[4]}"));
        assertEquals(expected, host.query("{'unordered':[4000]}"));
    }

    @Test
    void aDeclaredExceptionReachesTheCaller()
    {
        final Shop.Order many = new Shop.Order("tea", 11, null, null, null, null);
        final Throwable thrown =
            assertThrows(ExecutionException.class, () -> host.call(Shop.class, shop -> shop.order("ann", many)));
        assertEquals("only 10 are left", assertInstanceOf(Shop.SoldOut.class, thrown.getCause()).getMessage());
    }

    @Test
    void theStatusPageShowsTheSizeOfTheStateAndTheCallsOfEachMethod()
    {
        host.command("{'crash':[false]}");
        host.command("{'crash':[false]}");
        host.command("{'unknown':[]}");
        assertEquals(List.of(List.of("crash", "2", "2")), host.service.tables().get(1).rows());
        assertEquals("about 1 KiB", host.service.tables().get(0).rows().get(0).get(6));
    }

    @Test
    void anotherExceptionIsAResponseButAnErrorStopsTheMember()
    {
        assertEquals("'error':'@failed','message':'crash threw IllegalStateException: broken. The state may " +
            "have changed, because an exception does not undo what the command did before it'",
            host.command("{'crash':[false]}"));
        assertEquals("crash: IllegalStateException: broken", host.service.tables().get(0).rows().get(0).get(4));
        assertThrows(OutOfMemoryError.class, () -> host.command("{'crash':[true]}"));
    }

    @Test
    void aQueryCannotChangeTheContextOrRunACommand()
    {
        assertTrue(host.query("{'misbehave':[]}").contains("cannot be called in a query"));
        assertTrue(host.query("{'sell':['ann']}").contains("@is-command"));
        assertTrue(host.command("{'sold':[]}").contains("sold is a query"));
        assertEquals("'result':0", host.query("{'sold':[]}"));
    }

    @Test
    void randomNumbersAreEqualOnAllMembersAndDifferBetweenCalls() throws IOException
    {
        final String first = host.command("{'draw':[]}");
        final Host<Shop.State> other = host.restoredAs(Shop.create());
        final String second = host.command("{'draw':[]}");
        assertNotEquals(first, second);
        assertEquals(second, other.command("{'draw':[]}"));
    }

    @Test
    void aFunctionMustMakeOneCallAndLeaveItsResult()
    {
        assertThrows(IllegalArgumentException.class, () -> host.call(Shop.class, shop -> 1));
        assertThrows(IllegalArgumentException.class, () -> host.call(Shop.class, shop -> shop.sold() + 1));
        assertThrows(IllegalArgumentException.class, () -> host.call(Shop.class, shop -> shop.sold() + shop.sold()));
        assertThrows(NullPointerException.class, () -> host.call(Shop.class, shop -> shop.sell(null)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        ``                                                        | must have the form
        ['sell','ann']                                            | must have the form
        {'sell':['ann'],'draw':[]}                                | must have the form
        {'order':['a',{'count':1,'count':2}]}                     | repeats a name
        {'order':['a','tea']}                                     | Order must be a JSON object
        {'sell':['ann']} 1                                        | must have the form
        {'sell':['ann'                                            | not valid JSON
        {'buy':[]}                                                | does not have the method buy
        {'sell':[]}                                               | sell takes the arguments [String]
        {'sell':['ann','bob']}                                    | sell takes the arguments [String]
        {'sell':[null]}                                           | it is null
        {'sell':[5]}                                              | argument 1 of sell is not a valid String
        {'order':['a',{'count':'5'}]}                             | not a valid Order at .count
        {'order':['a',{'count':1.5}]}                             | not a valid Order at .count
        {'order':['a',{'count':99999999999}]}                     | not a valid Order
        {'order':['a',{'count':-1}]}                              | count is negative
        {'order':['a',{'colour':1}]}                              | does not have Order.colour
        {'order':['a',{'derived':1}]}                             | does not have Order.derived
        {'order':['a',{'size':' SMALL'}]}                         | does not have Size. SMALL
        {'order':['a',{'size':0}]}                                | not a valid Order at .size
        {'order':['a',{'notes':{'HUGE':[]}}]}                     | does not have Size.HUGE
        {'order':['a',{'tags':[null]}]}                           | not a valid Order at .tags
        {'order':['a',{'payment':{'java.lang.Runtime':{}}}]}      | does not have Payment.java.lang.Runtime
        {'order':['a',{'payment':{'Cash':{'amount':1e99999}}}]}   | not a valid Order at .payment
        {'order':['a',{'payment':{'Card':{'expiry':'soon'}}}]}    | not a valid Order at .payment
        {'@hold':['ann',1,5]}                                     | timeout from 1 second
        """)
    void badInputGetsAnErrorThatNamesItsCause(final String request, final String message)
    {
        final String response = host.command(request);
        assertTrue(response.startsWith("'error':'@") && response.contains(message), response);
    }

    @Test
    void hugeAndDeepInputGetsAnError()
    {
        for (final String value : List.of("[".repeat(500_000), "{'a':".repeat(100_000), "9".repeat(900_000)))
        {
            assertTrue(host.command("{'order':['a',{'item':" + value + "}]}").contains("@malformed"));
            assertTrue(host.command("{'sell':[" + value + "]}").contains("@malformed"));
        }
        assertTrue(host.command("{'" + "x".repeat(900_000) + "':[]}").length() < 400);
    }

    @Test
    void damagedRequestsGetEqualResponsesOnAllMembersAndLeaveARestorableState() throws IOException
    {
        final Random random = new Random(77);
        final List<byte[]> valid = List.of(Service.encode(Shop.class, shop -> shop.order("ann", ORDER)),
            Service.encode(Shop.class, shop -> shop.remind("\ud800é", Duration.ofDays(1))),
            Host.bytesOf("{'@hold':['ann',1,5000]}"), EventQuery.encode(0, List.of(new byte[] {'a'})));
        final byte[] alphabet = Host.bytesOf("{}[]':,-.e0129\\un\0");
        Host<Shop.State> other = host.restoredAs(Shop.create());
        for (int i = 0; i < 5000; i++)
        {
            final byte[] source = valid.get(random.nextInt(valid.size()));
            final byte[] request = Arrays.copyOf(source, source.length - (random.nextInt(9) == 0 ? 1 : 0));
            for (int changes = random.nextInt(3); changes > 0; changes--)
            {
                request[random.nextInt(request.length)] =
                    random.nextBoolean() ? (byte)random.nextInt() : alphabet[random.nextInt(alphabet.length)];
            }
            assertArrayEquals(host.query(request, false), other.query(request, false));
            assertArrayEquals(host.command(request), other.command(request));
            assertEquals(host.service.digest(), other.service.digest());
            other = i % 250 == 0 ? other.restoredAs(Shop.create()) : other;
        }
        assertArrayEquals(host.snapshot(), other.snapshot());
    }

    interface Plain
    {
        @Command
        void p(String text, long big, int small, Optional<String> other);
    }

    @Test
    void theShortcutForPlainRequestsAgreesWithJackson()
    {
        final ServiceInterface plain = ServiceClient.stubOf(Plain.class).service;
        final RequestReader reader = new RequestReader(plain, plain.schema, plain.mapping);
        final Random random = new Random(5);
        final List<String> numbers = List.of("0", "-0", "-7", "10", "2147483647", "-2147483649", "999999999999999999",
            "9223372036854775807", "9223372036854775808");
        final byte[] alphabet = Host.bytesOf("{}[]':,-.e019\\ \t\177");
        int accepted = 0;
        for (int i = 0; i < 20_000; i++)
        {
            final byte[] request = Host.bytesOf("{'p':['ab'," + numbers.get(random.nextInt(numbers.size())) + "," +
                numbers.get(random.nextInt(numbers.size())) + ",'c']}");
            request[random.nextInt(request.length)] =
                random.nextInt(4) == 0 ? (byte)random.nextInt() : alphabet[random.nextInt(alphabet.length)];
            final int length = request.length - (random.nextInt(9) == 0 ? random.nextInt(request.length) : 0);
            final Object outcome = outcomeOf(() -> reader.read(request, length));
            assertEquals(outcomeOf(() -> reader.readAny(request, length)), outcome);
            accepted += outcome instanceof List ? 1 : 0;
        }
        assertTrue(accepted > 1000);
    }

    private static Object outcomeOf(final Callable<RequestReader.Call> read)
    {
        try
        {
            return List.of(read.call().arguments());
        }
        catch (final Exception ex)
        {
            return assertInstanceOf(Refusal.class, ex).getMessage();
        }
    }

    @Test
    void aPrefixConfinesAClientToItsEventsAndPresences()
    {
        final Caller ann = new Caller("ann", "ann/", true, true, false);
        final Function<byte[], String> outcome = request ->
        {
            final DirectBuffer sent = new UnsafeBuffer(request);
            final DirectBuffer allowed = host.service.limit().authorize(ann, sent, 0, request.length, why -> {});
            return allowed.equals(sent) ? "allowed" :
                host.command(allowed.getStringWithoutLengthUtf8(0, allowed.capacity())).substring(0, 17);
        };
        final Function<String, byte[]> listening =
            key -> EventQuery.encode(0, List.of(EventQuery.keyBytes("ann/1"), EventQuery.keyBytes(key)));
        assertEquals("allowed", outcome.apply(listening.apply("ann/2")));
        assertEquals("allowed", outcome.apply(Host.bytesOf("{'@hold':['ann/phone',1,5000]}")));
        for (final byte[] request : List.of(listening.apply("bob/1"), listening.apply("ann"),
            Host.bytesOf("{'@release':['bob',1]}"), Host.bytesOf("{'sell':['ann/1']}"), new byte[20_000]))
        {
            assertEquals("'error':'@denied'", outcome.apply(request));
        }
    }

    @Emits(Tally.Counted.class)
    interface Tally
    {
        record Counted(Map<String, Integer> counts)
        {
        }

        @Command
        Map<String, Integer> count(String name);

        @Query
        default Map<String, Integer> echo(final Map<String, Integer> counts)
        {
            return counts;
        }
    }

    static final class TallyState implements Tally, ServiceCallbacks<String>
    {
        private final ServiceContext context;
        private final List<Long> ids = new ArrayList<>();

        TallyState(final ServiceContext context)
        {
            this.context = context;
        }

        @Override
        public Map<String, Integer> count(final String name)
        {
            ids.add(context.newId());
            context.schedule(name, context.now(), name);
            context.broadcast(new Counted(Map.of(name, 1)));
            return Map.of(name, 1);
        }

        @Override
        public void onTimer(final String name)
        {
            ids.add(context.newId());
        }
    }

    @Test
    void aMapsKeyMayEndInTheMiddleOfAnEmoji() throws Exception
    {
        final Host<TallyState> tally = Host.active(Service.of(Tally.class, TallyState::new));
        final String name = "\\" + "uD800\\" + Character.toString(0x1F600).repeat(2).substring(0, 3);
        assertEquals(Map.of(name, 1), tally.call(Tally.class, service -> service.count(name)));
        assertEquals(new Tally.Counted(Map.of(name, 1)),
            Host.responsesOf(Tally.class).decodeEvent(tally.events(0).items().get(0).json(), Object.class));
    }

    @Test
    void idsIncreaseInTimersAndAfterSnapshotsAndRestores() throws Exception
    {
        final Host<TallyState> first = Host.active(Service.of(Tally.class, TallyState::new));
        first.command("{'count':['a']}");
        final Host<TallyState> second = first.restoredAs(Service.of(Tally.class, TallyState::new));
        second.command("{'count':['b']}");
        second.pass(Duration.ofNanos(1));
        final List<Long> ids = second.service.state().ids;
        assertEquals(4, ids.size());
        assertEquals(ids.stream().distinct().sorted().toList(), ids);

        // The first host stands for a backup, which lacks the last three ids.
        first.pass(Duration.ofSeconds(1));
        assertTrue(first.service.state().ids.get(1) > ids.get(3));
    }

    @Test
    void aMapInAnArgumentMayHaveAnUnpairedSurrogateAsAKey() throws Exception
    {
        final Map<String, Integer> counts = Map.of(Character.toString(0x1F600).substring(0, 1), 1);
        final Host<TallyState> tally = Host.active(Service.of(Tally.class, TallyState::new));
        assertEquals(counts, tally.call(Tally.class, service -> service.echo(counts)));
    }
}
