// SPDX-License-Identifier: Apache-2.0
package io.synod.machines;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.ReplicatedStateMachine;

/** Does with a state machine what a member does. */
final class TestHost implements ReplicatedStateMachine.Timers
{
    private static final int OFFSET = 5;

    /** As a member keeps it: the timers are Synod's. */
    record Saved(String state, Map<Long, Long> timers, long sequence, long timeNs, long digest)
    {
    }

    private final ReplicatedStateMachine machine;
    private final Map<Long, Long> timers = new TreeMap<>();
    private long sequence;
    private long timeNs;

    TestHost(final ReplicatedStateMachine machine)
    {
        this.machine = machine;
        machine.onStart(this);
    }

    @Override
    public void schedule(final long timerId, final long deadlineNs)
    {
        timers.put(timerId, deadlineNs);
    }

    @Override
    public void cancel(final long timerId)
    {
        timers.remove(timerId);
    }

    void skipTimers()
    {
        timers.keySet().forEach(machine::onTimerSkipped);
        timers.clear();
    }

    int timerCount()
    {
        return timers.size();
    }

    /** The next command, so much later than the last one. Returns the answer. */
    byte[] apply(final byte[] command, final long afterNs)
    {
        passTime(afterNs);
        sequence++;
        final byte[][] answer = new byte[1][];
        machine.onCommand(message(command, sequence), (buffer, offset, length) ->
            answer[0] = copy(buffer, offset, length));
        return answer[0];
    }

    boolean isShort(final byte[] command)
    {
        return machine.isShort(message(command, sequence + 1));
    }

    boolean lacksDigest(final byte[] command)
    {
        return machine.lacksDigest(message(command, sequence + 1));
    }

    void passTime(final long afterNs)
    {
        timeNs += afterNs;
        while (true)
        {
            final Map.Entry<Long, Long> next = timers.entrySet().stream()
                .min(Comparator.comparingLong(Map.Entry<Long, Long>::getValue).thenComparing(Map.Entry::getKey))
                .orElse(null);
            if (next == null || next.getValue() > timeNs)
            {
                return;
            }
            final long timerId = next.getKey();
            timers.remove(timerId);
            machine.onTimer(timerId, timeNs);
        }
    }

    byte[] ask(final byte[] query)
    {
        final byte[][] answer = new byte[1][];
        machine.onQuery(message(query, sequence), (buffer, offset, length) ->
            answer[0] = copy(buffer, offset, length));
        return answer[0];
    }

    private static byte[] copy(final DirectBuffer buffer, final int offset, final int length)
    {
        final byte[] bytes = new byte[length];
        buffer.getBytes(offset, bytes);
        return bytes;
    }

    long digest()
    {
        return machine.digest();
    }

    /** Writes a snapshot; null if the machine takes none. */
    Saved save() throws IOException
    {
        try (ReplicatedStateMachine.Snapshot snapshot = machine.snapshot())
        {
            if (snapshot == null)
            {
                return null;
            }
            final ByteArrayOutputStream out = new ByteArrayOutputStream();
            snapshot.writeTo(out);
            return new Saved(out.toString(StandardCharsets.ISO_8859_1), new TreeMap<>(timers),
                sequence, timeNs, machine.digest());
        }
    }

    void restore(final Saved saved) throws IOException
    {
        final ByteArrayInputStream in =
            new ByteArrayInputStream(saved.state().getBytes(StandardCharsets.ISO_8859_1));
        machine.restore(in);
        if (in.available() > 0)
        {
            throw new IOException(in.available() + " bytes were not read");
        }
        timers.clear();
        timers.putAll(saved.timers());
        sequence = saved.sequence();
        timeNs = saved.timeNs();
    }

    /** A command or query that does not begin where its buffer does. */
    private DirectLog.Message message(final byte[] bytes, final long atSequence)
    {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[OFFSET + bytes.length]);
        buffer.putBytes(OFFSET, bytes);
        return new DirectLog.Message(atSequence, timeNs, 1, buffer, OFFSET, bytes.length);
    }
}
