// SPDX-License-Identifier: Apache-2.0
package io.synod.messaging;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

import org.agrona.concurrent.UnsafeBuffer;

import io.synod.LogOptions;
import io.synod.LogPosition;
import io.synod.MachineContext;
import io.synod.MachineKind;
import io.synod.ReplicatedStateMachine;
import io.synod.messaging.codec.FieldReader;
import io.synod.recovery.Disasters;
import io.synod.recovery.copy.Finding;
import io.synod.simulation.LogsHost;
import io.synod.simulation.LogsSimulation;
import io.synod.simulation.SimulatedCopy;
import io.synod.simulation.Simulation;
import io.synod.store.StoreMachine;
import io.synod.store.engine.Version;
import io.synod.support.FieldWriter;
import io.synod.topics.format.GroupKeys;
import io.synod.topics.format.GroupOffset;
import io.synod.topics.format.TopicLogs;

import static io.synod.recovery.Disasters.check;
import static java.nio.charset.StandardCharsets.US_ASCII;

/**
 * An appender writes each batch to two logs, while its position and a group's offset follow a third. After recoveries
 * from lagging copies, the reports must account for every command too many or too few, and no offset is beyond the end.
 */
public final class RecoveredAppenderSeeds
{
    private static final List<String> TARGETS = List.of("a", "b");
    private static final String SOURCE = "t/0";
    private static final String GROUPS = "t/groups";
    private static final GroupKeys GROUP = new GroupKeys("g");
    private static final MachineKind APPENDER = new AtomicAppender.AppenderKind();
    private static final MachineKind STORE = new MachineKind()
    {
        @Override
        public String name()
        {
            return TopicLogs.GROUPS_KIND;
        }

        @Override
        public ReplicatedStateMachine create(final MachineContext context)
        {
            return new StoreMachine();
        }
    };

    private static final class Reports
    {
        /** How many commands a target has beyond the appender's batches; negative if it has lost some. */
        private final Map<String, Long> surplus = new HashMap<>();
        /** The batches that were begun and acknowledged since the last recovery. */
        private Set<Long> acknowledged = new HashSet<>();
        private CompletableFuture<Void> recovered = new CompletableFuture<>();
        private boolean isUnchecked;
    }

    private RecoveredAppenderSeeds()
    {
    }

    public static Disasters.Result run(final long seed)
    {
        return Disasters.Result.of(simulation(finding -> {}).findFailure(seed).orElse(null));
    }

    public static LogsSimulation simulation(final Consumer<Finding> seen)
    {
        final LogOptions target =
            LogOptions.defaults().withMachine(TargetMachine.KIND).withProperty(TargetMachine.APPENDER, "appender");
        return Simulation.ofLogs(APPENDER, new AtomicAppender.TargetKind(), STORE).withoutConsensus()
            .log("a", target).log("appender", Messaging.options(AppenderMachine.KIND)).log("b", target)
            .log(SOURCE, LogOptions.defaults())
            .log(GROUPS, LogOptions.defaults().withMachine(STORE.name()).withProperty("topic.id", "5"))
            .programs(2, host -> Disasters.repeat(host, 40, () -> append(host)))
            .programs(1, host -> Disasters.repeat(host, 40, () -> consume(host)))
            .programs(1, host -> Disasters.repeat(host, 1_000, () -> ConsistentCut.take(
                List.of(host.logs().log("appender")), 1, () -> host.after(Duration.ofMillis(100)))))
            .programs(1, host -> Disasters.repeat(host, 2_000, () -> recover(host, seen)))
            .atEnd(host -> host.after(Duration.ofSeconds(15)).thenCompose(quiet -> append(host))
                .thenCompose(done -> AtomicSeeds.open(host)).thenCompose(appender -> appender.offset("n"))
                .thenAccept(batches -> TARGETS.forEach(name -> audit(host, name, batches))));
    }

    private static CompletableFuture<?> append(final LogsHost host)
    {
        final Set<Long> acknowledged = host.shared(Reports.class, Reports::new).acknowledged;
        final long id = host.random().nextLong();
        return untilRecovery(host, AtomicSeeds.open(host).thenCompose(to -> to.offset("n").thenCompose(count ->
        {
            final AtomicBatch batch = new AtomicBatch().moveOffset("n", count, count + 1);
            TARGETS.forEach(name -> batch.add(name, new FieldWriter().writeLong(id).toBytes()));
            return to.append(batch);
        })).thenApply(isAppended -> isAppended && acknowledged.add(id)));
    }

    /** A restore fails the handles of a real client. Here they survive, and could wait for a lost batch for ever. */
    private static CompletableFuture<?> untilRecovery(final LogsHost host, final CompletableFuture<?> request)
    {
        final Reports reports = host.shared(Reports.class, Reports::new);
        return CompletableFuture.anyOf(request, reports.recovered.thenCompose(done -> host.after(Duration.ZERO)));
    }

    private static CompletableFuture<?> consume(final LogsHost host)
    {
        final int id = copyOf(host, SOURCE).id();
        return host.logs().log(SOURCE).appendAsync(new byte[1]).thenCompose(sequence ->
        {
            final LogPosition next = LogPosition.after(id, sequence, 1);
            return host.logs().log(GROUPS).submitAsync(StoreMachine.commandOf(GROUP.putOffset(0, GroupOffset.of(next))))
                .thenCompose(done -> AtomicSeeds.open(host)).thenCompose(appender -> appender.position("p")
                    .thenCompose(old -> appender.append(new AtomicBatch().moveOffset("p", old, next))));
        });
    }

    private static SimulatedCopy copyOf(final LogsHost host, final String name)
    {
        return SimulatedCopy.ofAll(host, 0).stream().filter(copy -> copy.name().equals(name)).findFirst().orElseThrow();
    }

    /** Some recoveries lack the appender's kind, as they do for an application's own state machines. */
    private static CompletableFuture<?> recover(final LogsHost host, final Consumer<Finding> seen)
    {
        final Reports reports = host.shared(Reports.class, Reports::new);
        final boolean hasKind = host.random().nextInt(8) > 0;
        final Map<String, MachineKind> kinds =
            hasKind ? Map.of(STORE.name(), STORE, APPENDER.name(), APPENDER) : Map.of(STORE.name(), STORE);
        for (final Finding finding : Disasters.recover(host, Disasters.survive(host), kinds))
        {
            seen.accept(finding);
            reports.isUnchecked |= finding.kind() == Finding.Kind.UNCHECKED;
            if (finding.kind() == Finding.Kind.GAP)
            {
                final long count = Long.parseLong(finding.text().substring(0, finding.text().indexOf(' ')));
                reports.surplus.merge(finding.subject(), finding.text().contains("again") ? count : -count, Long::sum);
            }
        }
        reports.acknowledged = new HashSet<>();
        reports.recovered.complete(null);
        reports.recovered = new CompletableFuture<>();
        checkOffsets(host, hasKind);
        return CompletableFuture.completedFuture(null);
    }

    private static void checkOffsets(final LogsHost host, final boolean hasKind)
    {
        final long end = host.lastSequence(SOURCE) + 1;
        final StoreMachine store = new StoreMachine();
        copyOf(host, GROUPS).replay(store);
        final Version offset = store.keyspace().get(GROUP.offset(0).getBytes(US_ASCII));
        check(offset == null || Long.parseLong(new String(offset.value(), US_ASCII)) <= end, "a group is ahead");
        final SimulatedCopy copy = copyOf(host, "appender");
        final AppenderMachine appender = (AppenderMachine)new MessageLinks(
            List.of(copy), Map.of(APPENDER.name(), APPENDER), finding -> {}).machineOf(copy).orElseThrow();
        check(!hasKind || appender.positions().values().stream().allMatch(position -> position.nextSequence() <= end),
            "an appender is ahead");
    }

    private static void audit(final LogsHost host, final String name, final long batches)
    {
        final Reports reports = host.shared(Reports.class, Reports::new);
        final SimulatedCopy copy = copyOf(host, name);
        final TargetMachine target = new TargetMachine("appender");
        copy.replay(target);
        final List<Long> ids = new ArrayList<>();
        final TargetReader reader = new TargetReader(target::isValid,
            (sequence, timeNs, session, buffer, offset, length) ->
                ids.add(new FieldReader(buffer, offset, length).readLong()));
        long sequence = 0;
        for (final byte[] command : copy.decidedCommands())
        {
            reader.onCommand(++sequence, 0, 0, new UnsafeBuffer(command), 0, command.length);
        }
        check(ids.containsAll(reports.acknowledged), name + " has dropped a new command as a duplicate");
        check(reports.isUnchecked || ids.size() == batches + reports.surplus.getOrDefault(name, 0L),
            name + " has " + ids.size() + " commands of " + batches + " batches; reported: " + reports.surplus);
        check(reports.isUnchecked || reports.surplus.containsKey(name) || Set.copyOf(ids).size() == ids.size(),
            name + " has duplicates");
    }
}
