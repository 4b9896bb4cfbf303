// SPDX-License-Identifier: Apache-2.0
package io.synod.messaging;

import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import org.agrona.concurrent.UnsafeBuffer;

import io.synod.Consistency;
import io.synod.LogOptions;
import io.synod.MachineContext;
import io.synod.MachineKind;
import io.synod.ReplicatedStateMachine;
import io.synod.messaging.codec.FieldReader;
import io.synod.messaging.codec.PrefixedSnapshot;
import io.synod.simulation.LogsHost;
import io.synod.simulation.LogsSimulation;
import io.synod.simulation.Simulation;
import io.synod.support.FieldWriter;

/**
 * Clients compete to move an offset from n to n + 1 under faults, each time with three commands for each of two logs.
 * In the end, readers of both logs must see exactly the commands of each step, from wherever they start.
 */
public final class AtomicSeeds
{
    static final List<String> TARGETS = List.of("a", "b");
    private static final int PER_STEP = 3;
    private static final byte[] READ_ALL = {0};

    /** What a run has found, for the runner of mutants. */
    public record Result(String failure, String invariant)
    {
    }

    private AtomicSeeds()
    {
    }

    public static Result run(final long seed)
    {
        final String failure = simulation().findFailure(seed).orElse(null);
        return new Result(failure, failure == null ? null : "atomic append");
    }

    static LogsSimulation simulation()
    {
        return withTargets()
            .log("intruder", Messaging.options(AppenderMachine.KIND))
            .log("bystander", Messaging.options(AppenderMachine.KIND))
            .atStart(AtomicSeeds::intrude)
            .programs(3, host -> open(host).thenCompose(appender -> step(host, appender)))
            .atEnd(host -> host.after(Duration.ofSeconds(20)).thenCompose(quiet -> open(host))
                .thenCompose(appender -> appender.offset("n")).thenCompose(steps -> checkTargets(host, steps))
                .thenRun(() -> checkUntouched(host)));
    }

    /** Skips the client's check, and addresses a log that would take messages from any sender. */
    private static CompletableFuture<?> intrude(final LogsHost host)
    {
        return host.logs().log("intruder").submitAsync(new AtomicBatch().add("bystander", new byte[1]).toBytes())
            .handle((reply, failure) -> null);
    }

    private static void checkUntouched(final LogsHost host)
    {
        if (host.lastSequence("bystander") > 0)
        {
            throw new AssertionError("an appender has written to a log that is not its target");
        }
    }

    static LogsSimulation withTargets()
    {
        final LogsSimulation simulation = Simulation.ofLogs(new AtomicAppender.AppenderKind(), new Recording())
            .withoutConsensus()
            .log("appender", Messaging.options(AppenderMachine.KIND));
        TARGETS.forEach(name -> simulation.log(name,
            LogOptions.defaults().withMachine(TargetMachine.KIND).withProperty(TargetMachine.APPENDER, "appender")));
        return simulation;
    }

    static CompletableFuture<AtomicAppender> open(final LogsHost host)
    {
        return AtomicAppender.open(host.logs(), "appender");
    }

    static AtomicBatch batchOf(final long step)
    {
        final AtomicBatch batch = new AtomicBatch().moveOffset("n", step, step + 1);
        for (int i = 0; i < PER_STEP * TARGETS.size(); i++)
        {
            batch.add(TARGETS.get(i % 2), new FieldWriter().writeLong(step * PER_STEP + i / 2).toBytes());
        }
        return batch;
    }

    private static CompletableFuture<?> step(final LogsHost host, final AtomicAppender appender)
    {
        return !host.isFaultPeriod() ? CompletableFuture.completedFuture(null) :
            appender.offset("n").thenCompose(step -> appender.append(batchOf(step)))
                .handle((isAppended, failure) -> null)
                .thenCompose(done -> host.after(Duration.ofMillis(host.random().nextInt(40))))
                .thenCompose(done -> step(host, appender));
    }

    static CompletableFuture<?> checkTargets(final LogsHost host, final long steps)
    {
        return CompletableFuture.allOf(TARGETS.stream().map(name ->
            host.logs().log(name).queryAsync(READ_ALL, Consistency.LINEARIZABLE).thenAccept(reply ->
            {
                final FieldReader in = new FieldReader(reply);
                final List<Long> values = in.readAll(FieldReader::readLong);
                if (!in.readBoolean() || values.size() != steps * PER_STEP ||
                    IntStream.range(0, values.size()).anyMatch(i -> values.get(i) != i))
                {
                    throw new AssertionError("after " + steps + " steps, readers of " + name + " disagree or see " +
                        values);
                }
            })).toArray(CompletableFuture<?>[]::new));
    }

    private static final class Recording implements MachineKind
    {
        @Override
        public String name()
        {
            return TargetMachine.KIND;
        }

        @Override
        public ReplicatedStateMachine create(final MachineContext context)
        {
            return new RecordingTarget(new AtomicAppender.TargetKind().create(context));
        }
    }

    /** A simulated log has no subscriptions, so this keeps the commands, and runs readers over them in a query. */
    private static final class RecordingTarget implements ReplicatedStateMachine
    {
        private final ReplicatedStateMachine target;
        private List<Map.Entry<Long, byte[]>> commands = new ArrayList<>();

        RecordingTarget(final ReplicatedStateMachine target)
        {
            this.target = target;
        }

        @Override
        public void onCommand(final Command command, final Reply reply)
        {
            final byte[] bytes = new byte[command.length()];
            command.buffer().getBytes(command.offset(), bytes);
            commands.add(Map.entry(command.sequence(), bytes));
            target.onCommand(command, reply);
        }

        @Override
        public void onQuery(final Query query, final Reply reply)
        {
            if (query.length() != READ_ALL.length)
            {
                target.onQuery(query, reply);
                return;
            }
            final List<Long> all = read(0, commands.size());
            final boolean doAllAgree = all.equals(
                IntStream.range(0, commands.size()).boxed().flatMap(i -> read(i, i + 1).stream()).toList());
            final FieldWriter out = new FieldWriter().writeAll(all, (value, to) -> to.writeLong(value));
            out.writeBoolean(doAllAgree);
            reply.reply(out.buffer(), 0, out.length());
        }

        private List<Long> read(final int from, final int limit)
        {
            final List<Long> values = new ArrayList<>();
            final TargetReader reader = new TargetReader(((TargetMachine)target)::isValid,
                (sequence, timeNs, session, buffer, offset, length) ->
                    values.add(new FieldReader(buffer, offset, length).readLong()));
            commands.subList(from, limit).forEach(command ->
                reader.onCommand(command.getKey(), 0, 0, new UnsafeBuffer(command.getValue()), 0,
                    command.getValue().length));
            return values;
        }

        @Override
        public Snapshot snapshot()
        {
            return new PrefixedSnapshot(new FieldWriter().writeAll(
                commands, (command, to) -> to.writeLong(command.getKey()).writeBytes(command.getValue())),
                target.snapshot());
        }

        @Override
        public void restore(final InputStream in) throws IOException
        {
            commands = new ArrayList<>(
                FieldReader.readFrom(in).readAll(from -> Map.entry(from.readLong(), from.readBytes())));
            target.restore(in);
        }
    }
}
