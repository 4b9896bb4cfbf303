// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.Period;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

/**
 * Pins the bytes that members must agree on: the schema, responses, digests and snapshots. Release 0.3.0 wrote {@code
 * format-1.txt} with {@link #transcript}. Neither a change to Synod nor another version of Jackson may alter them.
 */
@Tag("releases")
@Tag("jackson")
class ReleasedFormatsTest
{
    static final Path UNSHAPED_NOTEBOOK = Path.of("src/test/resources/released/notebook-1.0.0.txt");

    private static final Path FILES = Path.of("src/test/resources/released");

    /** Enough for a hash of the whole state. */
    private static final int REPEATS = 1000;
    private static final List<String> BORDERLINE = List.of("{'count':['a',1.0,1]}", "{'count':['a','1',1]}",
        "{'count':['a',01,1]}", "{'count':['a',2147483648,1]}", "{'count':['\\ud800',-0,1]}", "{'count':[1,1,1]}",
        "{'store':['a',{'name':'a','name':'b'}]}", "{'store':['a',{'name':'a','size':0}]}", "{'store':['a',{}]}",
        "{'store':['a',{'name':'a','tags':[null]}]}", "{'store':['a',{'name':'😀','weights':{'SMALL':[2e23]}}]}",
        "{'store':['b',{'name':'a','label':{'Price':{'amount':1e1001}}}]}", "{'count':['a',1,1]} x");

    /** Has every kind of container, so that their codes are pinned. */
    @SuppressWarnings("JdkObsolete")
    static final class Containers implements StateTest.Anything
    {
        final List<List<Long>> lists = List.of(new ArrayList<>(), new LinkedList<>(), Stream.of(1L).toList(),
            Collections.emptyList(), Arrays.asList(1L, 2L), Collections.unmodifiableList(new ArrayList<>()));
        final List<Queue<Long>> queues =
            List.of(new ArrayDeque<>(), new PriorityQueue<>(), new PriorityQueue<Long>(Comparator.reverseOrder()));
        final List<Set<DayOfWeek>> sets = List.of(new LinkedHashSet<>(), new HashSet<>(), new TreeSet<>(),
            new TreeSet<DayOfWeek>(Comparator.reverseOrder()), EnumSet.of(DayOfWeek.MONDAY), Set.of(DayOfWeek.values()),
            Collections.emptySet(), Collections.unmodifiableSet(new TreeSet<>()),
            Collections.unmodifiableSortedSet(new TreeSet<>()), Collections.unmodifiableNavigableSet(new TreeSet<>()));
        final List<Map<DayOfWeek, Long>> maps = List.of(new LinkedHashMap<>(), new LinkedHashMap<>(1, 1, true),
            new HashMap<>(), new TreeMap<>(), new TreeMap<DayOfWeek, Long>(Comparator.reverseOrder()),
            new EnumMap<>(DayOfWeek.class), Map.of(DayOfWeek.MONDAY, 1L), Collections.emptyMap(),
            Collections.unmodifiableMap(new TreeMap<>()), Collections.unmodifiableSortedMap(new TreeMap<>()),
            Collections.unmodifiableNavigableMap(new TreeMap<>()));
        final AtomicLong count = new AtomicLong(1);
        final AtomicInteger small = new AtomicInteger(2);
        final AtomicBoolean flag = new AtomicBoolean(true);
        final Optional<AtomicLong> shared = Optional.of(count);
        final StateTest.Bits custom = new StateTest.Bits(new byte[] {1});
        final Instant time = Instant.ofEpochSecond(1, 2);
        final Period period = Period.ofDays(3);
        final byte tiny = -1;
    }

    /** The last line is a snapshot, which includes the schema. */
    static List<String> transcript(final Host<?> host) throws IOException
    {
        final List<String> lines = new ArrayList<>();
        Stream.of(Depot.COMMANDS, BORDERLINE).flatMap(List::stream).forEach(command ->
            lines.add(host.command(command).replaceFirst(",'message'.*", "") + " " + host.service.digest()));
        Stream.of(Depot.QUERIES, List.of("{'find':['a']}", "{'find':['bob']}")).flatMap(List::stream)
            .forEach(query -> lines.add(host.query(query)));
        IntStream.range(0, REPEATS).forEach(i -> host.command("{'@renew':['ann',7]}"));
        lines.add(Base64.getEncoder().encodeToString(host.snapshot()));
        return lines;
    }

    private static void assertPinned(final String file, final List<String> lines, final Service<?> reader)
        throws IOException
    {
        assertEquals(Files.readAllLines(FILES.resolve(file)), lines);
        final byte[] snapshot = Base64.getDecoder().decode(lines.get(lines.size() - 1));
        final Host<?> restored = new Host<>(reader);
        reader.restore(new ByteArrayInputStream(snapshot));
        assertArrayEquals(snapshot, restored.snapshot());
    }

    @Test
    void format1HasTheBytesOfTheRelease() throws IOException
    {
        assertPinned(
            "format-1.txt", transcript(new Host<>(Depot.create()).activateInFormat1(Depot.create())), Depot.create());
    }

    private static Host<?> inRelease100(final Service<?> service)
    {
        return new Host<>(service).activateUnshaped(service);
    }

    @Test
    void format2KeepsItsBytes() throws IOException
    {
        assertPinned("format-2.txt", transcript(inRelease100(Depot.create())), Depot.create());
        final byte[] snapshot = inRelease100(Service.of(StateTest.Anything.class, Containers::new)).snapshot();
        assertPinned("format-2-containers.txt", List.of(Base64.getEncoder().encodeToString(snapshot)),
            Service.of(StateTest.Anything.class, Containers::new));
    }
}
