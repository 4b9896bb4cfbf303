// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.cost;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.synod.bench.load.RunFailure;

/** The kernel's events behind the counts, as arguments and as output of {@code perf stat}. */
final class Tracepoints
{
    private static final String CALL = "raw_syscalls:sys_exit";
    private static final String SEND = "net:net_dev_start_xmit";
    private static final int EAGAIN = 11;
    private static final int MAX_SEGMENTS = 128;
    /** File systems write blocks of 4 KiB. */
    private static final int MIN_SECTORS = 8;
    private static final int MAX_SECTORS = 1 << 17;
    /**
     * The numbers of sched_yield, futex, nanosleep, clock_nanosleep, clock_gettime, and the variants of poll and
     * epoll_wait.
     */
    private static final Map<String, List<Integer>> POLLING = Map.of(
        "amd64", List.of(24, 202, 35, 230, 228, 7, 271, 232, 281, 441),
        "aarch64", List.of(124, 98, 101, 115, 113, 73, 22, 441));
    /** The numbers of fsync, fdatasync and msync. */
    private static final Map<String, List<Integer>> SYNCING =
        Map.of("amd64", List.of(74, 75, 26), "aarch64", List.of(82, 83, 227));

    private final List<Event> events = new ArrayList<>();

    /** Each hit of the tracepoint that passes the filter adds the weight to the count. */
    private record Event(String tracepoint, String filter, Count count, int weight)
    {
    }

    /** {@code diskFilter} is from {@link Device#filter}. */
    Tracepoints(final String architecture, final String diskFilter)
    {
        if (!POLLING.containsKey(architecture))
        {
            throw new RunFailure("system calls can be counted on amd64 and aarch64, but this is " + architecture);
        }
        final String polls = "ret == -" + EAGAIN + " || " + anyOf(POLLING.get(architecture));
        events.add(new Event(CALL, "!(" + polls + ")", Count.CALLS, 1));
        events.add(new Event(CALL, polls, Count.POLLS, 1));
        events.add(new Event(CALL, anyOf(SYNCING.get(architecture)), Count.FSYNCS, 1));
        // The two bits are interruptible and uninterruptible sleep.
        events.add(new Event("sched:sched_switch", "prev_state & 3", Count.WAKE_UPS, 1));
        events.add(new Event(SEND, "gso_segs == 0", Count.DATAGRAMS, 1));
        // perf cannot add up a field, so count each of its bits.
        for (int bit = 1; bit <= MAX_SEGMENTS; bit *= 2)
        {
            events.add(new Event(SEND, "gso_segs & " + bit, Count.DATAGRAMS, bit));
        }
        // /proc/PID/io would be simpler, but it charges a whole folio, such as 64 KiB, for one dirty block.
        for (int bit = MIN_SECTORS; bit <= MAX_SECTORS; bit *= 2)
        {
            events.add(new Event("block:block_bio_queue", "nr_sector & " + bit + " && rwbs ~ \"*W*\" && " + diskFilter,
                Count.DISK_BYTES, bit * Device.SECTOR_LENGTH));
        }
    }

    private static String anyOf(final List<Integer> calls)
    {
        return calls.stream().map(number -> "id == " + number).collect(Collectors.joining(" || "));
    }

    List<String> arguments()
    {
        return events.stream().flatMap(event -> Stream.of("-e", event.tracepoint, "--filter", event.filter)).toList();
    }

    /** Parses lines such as {@code 29,,raw_syscalls:sys_exit,...}, which are in the order of the arguments. */
    Counts parse(final String output)
    {
        // An event is "not counted" if no thread of the process has run.
        final List<String> hits = Pattern.compile("(?m)^(\\d{1,18}),,\\w+:")
            .matcher(output.replace("<not counted>", "0")).results().map(line -> line.group(1)).toList();
        if (hits.size() != events.size())
        {
            throw new RunFailure("perf has reported " + hits.size() + " of " + events.size() + " events: " + output);
        }
        return Counts.of(count -> IntStream.range(0, events.size()).filter(i -> events.get(i).count == count)
            .mapToDouble(i -> Double.parseDouble(hits.get(i)) * events.get(i).weight).sum());
    }
}
