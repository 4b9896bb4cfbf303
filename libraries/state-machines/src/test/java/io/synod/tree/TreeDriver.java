// SPDX-License-Identifier: Apache-2.0
package io.synod.tree;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.ReplicatedStateMachine;
import io.synod.tree.TreeOp.Lifetime;
import io.synod.tree.TreeRequest.Change;
import io.synod.tree.TreeRequest.Origin;
import io.synod.tree.TreeRequest.Position;

/** Hosts a tree as a member does, and sends it commands of one gateway. */
final class TreeDriver implements ReplicatedStateMachine.Timers, TreeFollower
{
    static final List<Identity> NOBODY = List.of(new Identity("ip", "127.0.0.1"));
    private static final int TIMEOUT_MS = 10_000;
    private static final byte[] PASSWORD = {1, 2, 3};

    /** Whom the members know by these numbers. */
    record Client(long session, long attachment)
    {
    }

    final TreeMachine machine;
    final List<Applied> applied = new ArrayList<>();
    int replaced;
    /** In which commands are sent. */
    long logSession = 1;
    private final Map<Long, Long> timers = new TreeMap<>();
    private long sequence;
    private long timeNs = TimeUnit.DAYS.toNanos(20_000);
    private long number;

    TreeDriver()
    {
        this(new TreeMachine());
    }

    TreeDriver(final TreeMachine machine)
    {
        this.machine = machine;
        machine.onStart(this);
        machine.follow(this);
    }

    @Override
    public void onApplied(final Applied step)
    {
        applied.add(step);
    }

    @Override
    public void onReplaced()
    {
        replaced++;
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

    Applied last()
    {
        return applied.get(applied.size() - 1);
    }

    Origin origin()
    {
        return new Origin(7, ++number);
    }

    Position apply(final byte[] bytes)
    {
        return Position.read(answerTo(bytes));
    }

    byte[] answerTo(final byte[] bytes)
    {
        sequence++;
        final List<byte[]> answers = new ArrayList<>();
        final Request request = new Request(new UnsafeBuffer(bytes), sequence, timeNs, logSession);
        machine.onCommand(request, (buffer, offset, length) ->
        {
            final byte[] answer = new byte[length];
            buffer.getBytes(offset, answer);
            answers.add(answer);
        });
        return answers.get(0);
    }

    /** Asks as things are: the query does not wait. */
    byte[] ask(final byte[] query)
    {
        final byte[][] answer = new byte[1][];
        machine.onQuery(new Question(new UnsafeBuffer(query), sequence, timeNs), (buffer, offset, length) ->
        {
            answer[0] = new byte[length];
            buffer.getBytes(offset, answer[0]);
        });
        return answer[0];
    }

    Client open()
    {
        final Position position = apply(TreeRequest.open(origin(), PASSWORD, TIMEOUT_MS));
        return new Client(position.zxid(), position.step());
    }

    Client attach(final Client client, final int lastOfPassword)
    {
        final Position position = apply(TreeRequest.attach(
            origin(), client.session, new byte[]{1, 2, (byte)lastOfPassword}, TIMEOUT_MS, Long.MAX_VALUE));
        return new Client(client.session, position.step());
    }

    List<OpResult> change(final Client client, final List<Identity> identities, final TreeOp... ops)
    {
        apply(TreeRequest.change(origin(),
            new Change(client.session, client.attachment, identities, ops.length > 1, List.of(ops))));
        return last().results();
    }

    OpResult change(final Client client, final TreeOp op)
    {
        return change(client, NOBODY, op).get(0);
    }

    String create(final Client client, final String path, final Lifetime lifetime)
    {
        return change(client, new TreeOp.Create(path, new byte[]{1}, Acl.OPEN, lifetime, false, 0)).path();
    }

    /** Time passes while the cluster is at work. */
    void pass(final long milliseconds)
    {
        final long untilNs = timeNs + TimeUnit.MILLISECONDS.toNanos(milliseconds);
        for (Map.Entry<Long, Long> next = next(); next != null && next.getValue() <= untilNs; next = next())
        {
            timers.remove(next.getKey());
            timeNs = Math.max(timeNs, next.getValue());
            machine.onTimer(next.getKey(), timeNs);
        }
        timeNs = untilNs;
    }

    /** Time passes while there is no leader: timers come late. */
    void sleep(final long milliseconds)
    {
        timeNs += TimeUnit.MILLISECONDS.toNanos(milliseconds);
        pass(0);
    }

    private Map.Entry<Long, Long> next()
    {
        return timers.entrySet().stream().min(Map.Entry.comparingByValue()).orElse(null);
    }

    byte[] snapshot() throws IOException
    {
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (ReplicatedStateMachine.Snapshot snapshot = machine.snapshot())
        {
            snapshot.writeTo(out);
        }
        return out.toByteArray();
    }

    /** Goes on from another one, as a member that was away. */
    void restore(final TreeDriver other, final byte[] snapshot) throws IOException
    {
        machine.restore(new ByteArrayInputStream(snapshot));
        timers.clear();
        timers.putAll(other.timers);
        sequence = other.sequence;
        timeNs = other.timeNs;
        number = other.number;
    }

    private record Request(DirectBuffer buffer, long sequence, long timeNs, long sessionId)
        implements ReplicatedStateMachine.Command
    {
        @Override
        public int offset()
        {
            return 0;
        }

        @Override
        public int length()
        {
            return buffer.capacity();
        }
    }

    private record Question(DirectBuffer buffer, long sequence, long timeNs) implements ReplicatedStateMachine.Query
    {
        @Override
        public int offset()
        {
            return 0;
        }

        @Override
        public int length()
        {
            return buffer.capacity();
        }
    }
}
