// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.keys;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.testkit.LongForm;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Processes that start again at any time, on a network in virtual time that loses, doubles, delays and reorders
 * datagrams, and sends old ones again. Meanwhile their secret is changed. Each seed is another course of events.
 */
@Tag("long-rest")
@Tag("slow")
final class SessionsUnderFaultsTest
{
    private static final int PROCESSES = 4;
    private static final int STEPS = 6_000;
    private static final long MS = 1_000_000;
    private static final int SEEDS = LongForm.count(20, 2_000);

    @SuppressWarnings("ArrayRecordComponent") // Nobody compares them.
    private record Flight(long atNs, int to, InetSocketAddress from, byte[] datagram)
    {
    }

    /** A start of a process; the next one at the same address knows nothing of it. */
    private static final class Program
    {
        private final Sessions sessions;
        private final Set<String> opened = new HashSet<>();

        private Program(final Keys keys)
        {
            sessions = new Sessions(keys);
        }
    }

    private static final class Run
    {
        private final Random random;
        private final Keys newKeys = Keys.create();
        private final Keys bothKeys;
        private final Keys[] keys = new Keys[PROCESSES];
        private final Program[] processes = new Program[PROCESSES];
        private final InetSocketAddress[] addresses = new InetSocketAddress[PROCESSES];
        private final PriorityQueue<Flight> network =
            new PriorityQueue<>((left, right) -> Long.compare(left.atNs, right.atNs));
        private final List<Flight> recorded = new ArrayList<>();
        private final boolean[][] isHeard = new boolean[PROCESSES][PROCESSES];
        private final String seed;
        private boolean isHealed;
        private long nowNs = 1;
        private long number;

        private Run(final int seed)
        {
            this.seed = "seed " + seed;
            random = new Random(seed);
            final Keys oldKeys = Keys.create();
            final Map<Integer, byte[]> secrets = new LinkedHashMap<>(newKeys.secrets);
            secrets.putAll(oldKeys.secrets);
            bothKeys = new Keys(Party.MEMBER, secrets);
            for (int i = 0; i < PROCESSES; i++)
            {
                addresses[i] = new InetSocketAddress(InetAddress.getLoopbackAddress(), i + 1);
                keys[i] = oldKeys;
                processes[i] = new Program(oldKeys);
            }
        }

        private void send(final int from, final InetSocketAddress to, final ByteBuffer datagram)
        {
            final byte[] bytes = new byte[datagram.remaining()];
            datagram.get(bytes);
            int copies = isHealed ? 1 : random.nextInt(10) == 0 ? 0 : 1 + random.nextInt(10) / 9;
            for (; copies > 0; copies--)
            {
                final long delayNs = isHealed ? MS : random.nextInt(random.nextInt(20) == 0 ? 300 : 3) * MS;
                final Flight flight = new Flight(nowNs + delayNs, to.getPort() - 1, addresses[from], bytes);
                network.add(flight);
                recorded.add(flight);
            }
        }

        private void speak(final int from, final int to)
        {
            final ByteBuffer sealed = ByteBuffer.allocate(300);
            final String text = from + " to " + to + ": " + number++;
            if (processes[from].sessions.seal(ByteBuffer.wrap(text.getBytes(US_ASCII)), addresses[to],
                (datagram, address) -> send(from, address, datagram), sealed, nowNs))
            {
                send(from, addresses[to], sealed);
            }
        }

        private void deliver()
        {
            while (!network.isEmpty() && network.peek().atNs <= nowNs)
            {
                final Flight flight = network.remove();
                final Program process = processes[flight.to];
                final ByteBuffer buffer = ByteBuffer.allocate(300).put(flight.datagram);
                final Session session = process.sessions.open(buffer, flight.from,
                    (datagram, address) -> send(flight.to, address, datagram), plain -> null, nowNs);
                if (session != null)
                {
                    final String text = new String(buffer.array(), 0, buffer.position(), US_ASCII);
                    final int from = text.charAt(0) - '0';
                    assertTrue(text.startsWith(from + " to " + flight.to + ": "), seed + ": for another: " + text);
                    assertTrue(process.opened.add(text), seed + ": twice: " + text);
                    // Replies go where something came from, and say nothing of greetings.
                    isHeard[from][flight.to] |= text.indexOf('r') < 0;
                    final ByteBuffer reply = ByteBuffer.allocate(300);
                    final String answer = flight.to + " to " + from + ": r" + number++;
                    if (random.nextInt(3) == 0 && process.sessions.sealReply(
                        ByteBuffer.wrap(answer.getBytes(US_ASCII)), flight.from, reply))
                    {
                        send(flight.to, flight.from, reply);
                    }
                }
            }
        }

        private void step()
        {
            nowNs += random.nextInt(5) * MS;
            final int from = random.nextInt(PROCESSES);
            speak(from, (from + 1 + random.nextInt(PROCESSES - 1)) % PROCESSES);
            if (!isHealed && random.nextInt(500) == 0)
            {
                final int process = random.nextInt(PROCESSES);
                processes[process] = new Program(keys[process]);
            }
            if (random.nextInt(20) == 0 && !recorded.isEmpty())
            {
                // Somebody sends again what was said long ago.
                final Flight old = recorded.get(random.nextInt(recorded.size()));
                network.add(new Flight(nowNs, old.to, old.from, old.datagram));
            }
            deliver();
        }

        /** One process after the other gets the new secret beside the old one, and then the new one alone. */
        private void changeKeys(final int change)
        {
            final int process = change % PROCESSES;
            keys[process] = change < PROCESSES ? bothKeys : newKeys;
            processes[process].sessions.replace(keys[process]);
        }

        private void run()
        {
            for (int change = 0; change < 2 * PROCESSES; change++)
            {
                for (int i = 0; i < STEPS / (2 * PROCESSES); i++)
                {
                    step();
                }
                changeKeys(change);
            }
            isHealed = true;
            final long healedNs = nowNs;
            while (nowNs - healedNs < 700 * MS)
            {
                step();
            }
            for (final boolean[] heard : isHeard)
            {
                Arrays.fill(heard, false);
            }
            while (nowNs - healedNs < 1_700 * MS)
            {
                step();
            }
            for (int i = 0; i < PROCESSES; i++)
            {
                for (int k = 0; k < PROCESSES; k++)
                {
                    assertTrue(i == k || isHeard[i][k], seed + ": " + k + " does not hear " + i);
                }
            }
            assertFalse(recorded.isEmpty());
        }
    }

    @Test
    void nothingCountsTwiceAndAllHearEachOtherInTheEnd()
    {
        for (int seed = 0; seed < SEEDS; seed++)
        {
            new Run(seed).run();
        }
    }
}
