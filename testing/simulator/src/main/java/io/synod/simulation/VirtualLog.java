// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;

import io.synod.Appender;
import io.synod.CommandHandler;
import io.synod.ConflictException;
import io.synod.LogInfo;
import io.synod.MachineKind;
import io.synod.Subscription;
import io.synod.SynodException;
import io.synod.UnknownOutcomeException;
import io.synod.support.AppendPart;
import io.synod.support.SubjectFilter;

/** A log without consensus: it decides commands in the order of their arrival, whenever it has a leader. */
final class VirtualLog extends SimulatedLog
{
    private static final long EPOCH_NS = 1_700_000_000_000L * VirtualWorld.MS;

    /** A snapshot of the state machine and its timers after {@code index} entries. */
    @SuppressWarnings("ArrayRecordComponent")
    record Image(int index, byte[] state, Map<Long, Long> timers)
    {
    }

    final List<VirtualEntry> entries = new ArrayList<>();
    final List<VirtualReplica> replicas = new ArrayList<>();
    /** The snapshot that was written last; null if there is none. */
    Image image;
    private final VirtualWorld world;
    private final VirtualCatalog catalog;
    private final Queue<Runnable> withoutLeader = new ArrayDeque<>();
    private VirtualReplica leader;
    private long leaderlessUntilNs;
    private long clockNs;
    private long lastSessionId;
    private int restores;
    private boolean isDropped;

    VirtualLog(final VirtualCatalog catalog, final LogInfo info, final MachineKind kind)
    {
        super(info, kind);
        world = catalog.world;
        this.catalog = catalog;
        // Logs have different leaders, whose clocks need not agree.
        clockNs = EPOCH_NS + info.id() % 3 * 2_000L * VirtualWorld.MS;
    }

    void start()
    {
        replicas.clear();
        if (kind != null)
        {
            info.replicas().forEach(id -> replicas.add(new VirtualReplica(catalog, this, id)));
        }
        depose(world.delayNs());
    }

    @Override
    Inlet connect(final VirtualProcess process)
    {
        final long sessionId = ++lastSessionId;
        return new Inlet((delayNs, request) -> receiveAfter(delayNs, sessionId, request), id -> id == sessionId);
    }

    @Override
    long lastSequence()
    {
        return entries.isEmpty() ? 0 : entries.get(entries.size() - 1).sequence;
    }

    long timeNs()
    {
        return clockNs + world.nowNs();
    }

    @Override
    void inject(final LogsFault fault, final long durationNs)
    {
        final VirtualReplica replica = world.pick(replicas);
        world.onFault(fault.name(), replica.process);
        switch (fault)
        {
            case REPLICA_CRASH -> crash(replica);
            case REPLICA_PAUSE -> replica.process.pause(durationNs);
            case SNAPSHOT_INSTALL -> replica.installImage();
            case LEADER_CHANGE -> depose(world.delayNs());
            case QUORUM_LOSS -> stopLeader(durationNs);
            case CLOCK_JUMP -> clockNs += durationNs << world.random.nextInt(10);
            default -> replica.process.cutOneConnection(durationNs);
        }
    }

    @Override
    Subscription subscribe(
        final VirtualProcess process, final long fromSequence, final SubjectFilter filter, final CommandHandler handler)
    {
        throw new UnsupportedOperationException(
            "a log without consensus has no subscriptions: query its state machine, or remove withoutConsensus()");
    }

    @Override
    void findEnd(final CompletableFuture<Long> end)
    {
        whenLed(() ->
        {
            if (isDropped)
            {
                end.completeExceptionally(dropped());
            }
            end.complete(lastSequence() + 1);
        });
    }

    private void receiveAfter(final long delayNs, final long sessionId, final VirtualRequest request)
    {
        final int restoresBefore = restores;
        world.after(delayNs, () -> whenLed(() ->
        {
            if (isDropped || restores != restoresBefore && request.consistency == null)
            {
                abandon(request);
            }
            else if (request.consistency != null)
            {
                ask(request);
            }
            else if (request.append != null)
            {
                publish(request, sessionId);
            }
            else
            {
                request.sequence = lastSequence() + 1;
                decide(new VirtualEntry(request, sessionId, request.sequence, timeNs(), false));
            }
        }));
    }

    private void abandon(final VirtualRequest request)
    {
        request.respond(
            null, isDropped ? dropped() : new UnknownOutcomeException("the cluster was restored from a backup"));
    }

    private void publish(final VirtualRequest request, final long sessionId)
    {
        final List<AppendPart> parts = request.append.parts();
        final long winner = parts.stream().mapToLong(this::winnerOf).max().orElseThrow();
        if (parts.stream().anyMatch(part -> part.unlessAfter() > lastSequence()))
        {
            request.respond(null, SynodException.of(Appender.CONDITION_BEYOND_END));
        }
        else if (winner != 0)
        {
            request.respond(null, new ConflictException(winner));
        }
        else
        {
            request.sequence = lastSequence() + 1;
            for (final AppendPart part : parts)
            {
                final VirtualRequest command = new VirtualRequest(part.command(), null, request::respond);
                command.subject = part.subject();
                decide(new VirtualEntry(command, sessionId, lastSequence() + 1, timeNs(), false));
            }
        }
    }

    /** The last command that violates a condition; 0 if there is none. */
    private long winnerOf(final AppendPart part)
    {
        return part.unlessAfter() == AppendPart.UNCONDITIONAL ? 0 : entries.stream()
            .filter(entry -> entry.command != null && entry.sequence > part.unlessAfter())
            .filter(entry -> part.isAnySubject() || Arrays.equals(entry.command.subject, part.subject()))
            .mapToLong(entry -> entry.sequence).max().orElse(0);
    }

    private void whenLed(final Runnable action)
    {
        withoutLeader.add(action);
        while ((isDropped || world.nowNs() >= leaderlessUntilNs && (kind == null || leader != null)) &&
            !withoutLeader.isEmpty())
        {
            withoutLeader.remove().run();
        }
    }

    private void ask(final VirtualRequest query)
    {
        if (kind == null)
        {
            query.respond(null, SynodException.of(Appender.NO_STATE_MACHINE));
        }
        else if (query.consistency.leastSequence() < 0)
        {
            leader.ask(query, lastSequence());
        }
        else
        {
            world.pick(replicas).ask(query, query.consistency.leastSequence());
        }
    }

    private void decide(final VirtualEntry entry)
    {
        entries.add(entry);
        replicas.forEach(replica -> replica.onDecided(entries.size()));
        if (kind == null && entry.command != null)
        {
            entry.command.respond(new byte[0], null);
        }
    }

    /** Appends an entry without a command, so that timers can fire. */
    void tick(final VirtualReplica from)
    {
        if (from == leader)
        {
            decide(new VirtualEntry(null, 0, lastSequence(), timeNs(), false));
        }
    }

    /** Leaves the log without a leader for {@code durationNs}. The old leader learns of this after a random delay. */
    private void depose(final long durationNs)
    {
        final VirtualReplica old = leader;
        leader = null;
        if (old != null)
        {
            world.after(world.between(0, 500 * VirtualWorld.MS), () -> old.lead(old == leader));
        }
        leaderlessUntilNs = Math.max(leaderlessUntilNs, world.nowNs() + durationNs);
        world.after(durationNs, () ->
        {
            if (leader == null && kind != null && !isDropped && world.nowNs() >= leaderlessUntilNs)
            {
                leader = world.pick(replicas);
                leader.lead(true);
                tick(leader);
            }
            whenLed(() -> world.tell("log " + info.name() + " has a leader"));
        });
    }

    @Override
    void stopLeader(final long durationNs)
    {
        final VirtualReplica old = leader;
        depose(durationNs);
        if (old != null)
        {
            crash(old);
        }
    }

    private void crash(final VirtualReplica replica)
    {
        if (replica == leader)
        {
            depose(world.between(VirtualWorld.MS, 300 * VirtualWorld.MS));
        }
        replicas.set(replica.memberId(), new VirtualReplica(catalog, this, replica.memberId()));
        replica.close().forEach(query -> receiveAfter(world.delayNs(), 0, query));
    }

    void restore(final long sequence)
    {
        restores++;
        stopAll();
        entries.removeIf(entry -> entry.sequence > sequence);
        entries.add(new VirtualEntry(null, 0, lastSequence(), timeNs(), true));
        image = null;
        start();
    }

    void drop()
    {
        isDropped = true;
        stopAll();
        depose(0);
    }

    private void stopAll()
    {
        entries.stream().map(entry -> entry.command).filter(Objects::nonNull).filter(command -> !command.isDone())
            .forEach(this::abandon);
        replicas.forEach(replica -> replica.close().forEach(query -> receiveAfter(world.delayNs(), 0, query)));
    }
}
