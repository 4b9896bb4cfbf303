// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedSet;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.LinkedListMultimap;
import com.google.protobuf.Timestamp;
import it.unimi.dsi.fastutil.longs.LongArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.services.calls.Codec;
import io.synod.services.calls.Codecs;
import io.synod.services.json.Mappers;
import io.synod.services.json.Schema;
import io.synod.services.json.TypeScan;
import io.synod.services.types.Origin;
import io.synod.services.types.Shapes;
import io.synod.simulation.TestSeeds;

import static io.synod.services.RandomValues.contentsOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Properties of the encoding of calls. {@code -Dsynod.seed} and {@code -Dsynod.seeds} choose the seeds. */
@Tag("jackson")
class RandomCallsTest
{
    private static final long[] SEEDS = TestSeeds.numbers(Integer.getInteger("synod.seeds", 300));
    private static final Shapes SHAPES =
        new Shapes(Map.of(), new Origin(List.of(RandomCallsTest.class), List.of(), Origin.Basis.PACKAGE));
    private static final Pattern TOKEN = Pattern.compile("'[^']*'|[\\w.-]+|.");
    private static final List<String> TOKENS = List.of("null", "true", "0", "-1", "1.5", "1e999999", "1e9999999999",
        "99999999999999999999", "''", "'x'", "'NaN'", "'reversed'", "'@exact'", "'java.lang.Thread'", "[]", "{}",
        "[null]", "[[]]", "{'x':1}", "[", "]", "{", "}", ",", ":", "");
    private static final List<String> ARGUMENTS = List.of(
        "'prices':{'1':1.50,'2':3}", "'steps':[[{'Put':{'key':'a','amount':1}},[{'Stop':{}},null]]]",
        "'ranks':{'reversed':['b','a']}", "'levels':['reversed',{'SELL':'AQI=','BUY':''}]",
        "'times':[['2020-01-01T00:00:00Z','00000000-0000-0000-0000-000000000001']]", "'secret':'a'",
        "'secret':{'@exact':{'shown':'a','hidden':'b'}}", "'tags':[['a'],['a','a'],[1,2]]", "'fixed':[['a'],['c']]",
        "'stamp':'CAU='", "'longs':[1,2]", "'count':3", "'order':{'id':1,'price':5,'tags':['a']}",
        "'directory':{'ages':{'a':1,'B':2},'next':[2,1],'parent':{'visits':1}}");

    record Everything(
        Map<Long, BigDecimal> prices, Map<RandomValues.Step, List<Optional<RandomValues.Step>>> steps,
        SortedSet<String> ranks, NavigableMap<RandomValues.Side, byte[]> levels, Map<Instant, UUID> times,
        CallTypesTest.Secret secret, LinkedListMultimap<String, Short> tags, ImmutableMap<String, Character> fixed,
        Timestamp stamp, LongArrayList longs, AtomicInteger count, KotlinCalls.Order order,
        CallTypesTest.Directory directory)
    {
    }

    interface Sink
    {
        @Command
        Everything take(Everything everything);
    }

    static final class State implements Sink
    {
        int calls;

        @Override
        public Everything take(final Everything everything)
        {
            calls++;
            return everything;
        }
    }

    @Test
    void aValueOfAnyTypeArrivesUnchangedAndInTheBytesOfJacksonsMapping() throws IOException
    {
        int released = 0;
        for (final long seed : SEEDS)
        {
            final RandomValues.Type type = new RandomValues(new SplittableRandom(seed)).type(3);
            final String where = "seed " + seed + ", " + TypeScan.nameOf(type.declared());
            final Codecs codecs = Codecs.ofClient(SHAPES);
            final Codec client = codecs.of(type.declared(), where);
            final Codec member =
                Codecs.ofMember(SHAPES, new Schema(codecs.types.elements())).of(type.declared(), where);
            final Object value = type.values().get();
            final byte[] request = client.toBytes(value);
            final byte[] response = member.toBytes(member.fromBytes(request));
            assertEquals(contentsOf(value), contentsOf(client.fromBytes(response)), where);

            final TypeScan scan = new TypeScan();
            if (scan.tryScan(type.declared(), where) != null)
            {
                assertEquals(write(Mappers.forClients(scan.schema()), type, value), textOf(request), where);
                assertEquals(write(Mappers.forResponses(scan.schema()), type, value), textOf(response), where);
                released++;
            }
        }
        assertTrue(released > SEEDS.length / 2);
    }

    private static String write(final ObjectMapper mapper, final RandomValues.Type type, final Object value)
        throws IOException
    {
        return textOf(mapper.writerFor(type.declared()).writeValueAsBytes(value));
    }

    private static String textOf(final byte[] json)
    {
        return new String(json, StandardCharsets.UTF_8);
    }

    @Test
    void aDamagedRequestGetsAClearErrorAndRunsNothing()
    {
        final Host<State> host = Host.active(Service.of(Sink.class, State::new));
        ARGUMENTS.forEach(argument -> assertTrue(isAccepted(host, "{" + argument + "}", argument), argument));
        final Map<Boolean, Integer> outcomes = new TreeMap<>();
        for (final long seed : SEEDS)
        {
            final SplittableRandom random = new SplittableRandom(seed);
            for (final String argument : ARGUMENTS)
            {
                final List<String> tokens =
                    new ArrayList<>(TOKEN.matcher(argument).results().map(MatchResult::group).toList());
                for (int left = random.nextInt(1, 3); left > 0; left--)
                {
                    final List<String> source = random.nextInt(4) == 0 ? tokens : TOKENS;
                    tokens.set(random.nextInt(2, tokens.size()), source.get(random.nextInt(source.size())));
                }
                final String damaged = "{" + String.join("", tokens) + "}";
                outcomes.merge(isAccepted(host, damaged, "seed " + seed + ", " + damaged), 1, Integer::sum);
            }
        }
        assertEquals(2, outcomes.size());
    }

    /** An accepted argument comes back in a form that is accepted again, and stays the same. */
    private static boolean isAccepted(final Host<State> host, final String argument, final String where)
    {
        final int calls = host.service.state().calls;
        final String response = host.command("{'take':[" + argument + "]}");
        if (response.startsWith("'result':"))
        {
            assertEquals(response, host.command("{'take':[" + response.substring("'result':".length()) + "]}"), where);
            return true;
        }
        assertEquals(calls, host.service.state().calls, where + " " + response);
        assertTrue(response.matches("'error':'@(malformed|inactive)','message':'.+'"), where + " " + response);
        assertFalse(response.contains("jackson") || response.contains("Source:"), where + " " + response);
        return false;
    }
}
