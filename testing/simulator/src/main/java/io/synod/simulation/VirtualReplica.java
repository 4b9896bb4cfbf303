// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

import io.synod.ReplicatedStateMachine;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.machine.MachineVersions;
import io.synod.machine.VersionedPart;
import io.synod.protocol.VersionDescriptor;

/**
 * A replica of a {@link VirtualLog}, from its start until it crashes. It applies entries, fires timers, serves queries,
 * and takes snapshots.
 */
final class VirtualReplica extends ReplicaContext implements ReplicatedStateMachine.Timers
{
    private static final int SNAPSHOT_INTERVAL = 97;
    private static final long MAX_DEFERRAL_NS = 300 * VirtualWorld.MS;

    private record Asked(VirtualRequest query, long leastSequence, long untilNs)
    {
    }

    private final VirtualWorld world;
    private final VirtualLog log;
    private final Map<Long, Long> timers = new TreeMap<>();
    private final List<Asked> queries = new ArrayList<>();
    private final ReplicatedStateMachine machine;
    private final MachineVersions versions;
    private int applied;
    private boolean isLeader;
    private long awaitedTimerNs = Long.MAX_VALUE;
    private Runnable unwritten;

    VirtualReplica(final VirtualCatalog catalog, final VirtualLog log, final int memberId)
    {
        super(catalog, log.info, memberId);
        world = catalog.world;
        this.log = log;
        machine = log.kind.create(this);
        versions = new MachineVersions(machine);
        machine.onStart(this);
        if (world.random.nextInt(4) > 0)
        {
            installImage();
        }
        onDecided(log.entries.size());
    }

    /** Installs the latest snapshot, as a real replica does when it restarts or needs truncated entries. */
    void installImage()
    {
        if (log.image != null && log.image.index() >= applied)
        {
            writeSnapshot();
            versions.restore(
                versions.versioned().stream().collect(Collectors.toMap(VersionedPart::key, VersionedPart::supported)));
            try
            {
                machine.restore(new ByteArrayInputStream(log.image.state()));
            }
            catch (final IOException ex)
            {
                throw new UncheckedIOException(ex);
            }
            timers.clear();
            timers.putAll(log.image.timers());
            applied = log.image.index();
        }
    }

    void onDecided(final int count)
    {
        process.after(world.delayNs(), () ->
        {
            while (applied < count)
            {
                apply(log.entries.get(applied++));
            }
            answerQueries();
            awaitTimer();
        });
    }

    private void apply(final VirtualEntry entry)
    {
        if (entry.isRestore)
        {
            machine.onRestored(entry.timeNs);
        }
        for (Map.Entry<Long, Long> timer = nextTimer(); timer != null && timer.getValue() <= entry.timeNs;
            timer = nextTimer())
        {
            final long timerId = timer.getKey();
            timers.remove(timerId);
            machine.onTimer(timerId, entry.timeNs);
        }
        if (applied == 1)
        {
            // A log's first entry activates the newest versions.
            versions.versioned().forEach(part -> versions.activate(
                part.key(), part.supported(), VersionDescriptor.schema(part.activation(), 0), entry.timeNs, 0));
        }
        if (entry.command != null)
        {
            final VirtualCall call = new VirtualCall(entry.command.bytes, entry, false);
            machine.onCommand(call, call);
            entry.compare("result", call.result(), process);
            entry.command.respond(call.result().clone(), null);
        }
        entry.compare("digest", ByteBuffer.allocate(Long.BYTES).putLong(machine.digest()).array(), process);
        if (applied % SNAPSHOT_INTERVAL == 0)
        {
            takeSnapshot(entry);
        }
    }

    private Map.Entry<Long, Long> nextTimer()
    {
        return timers.isEmpty() ? null : Collections.min(timers.entrySet(), Map.Entry.comparingByValue());
    }

    private void awaitTimer()
    {
        final Map.Entry<Long, Long> next = nextTimer();
        if (isLeader && next != null && next.getValue() < awaitedTimerNs)
        {
            awaitedTimerNs = next.getValue();
            process.after(Math.max(VirtualWorld.MS, awaitedTimerNs - log.timeNs()), () ->
            {
                awaitedTimerNs = Long.MAX_VALUE;
                log.tick(this);
            });
        }
    }

    /**
     * Takes a snapshot. If it is frozen (unaffected by later commands), it is written only after a delay, during which
     * further commands are applied, as on a real member.
     */
    private void takeSnapshot(final VirtualEntry entry)
    {
        writeSnapshot();
        final ReplicatedStateMachine.Snapshot snapshot = machine.snapshot();
        if (snapshot == null)
        {
            return;
        }
        final int index = applied;
        final Map<Long, Long> frozenTimers = new TreeMap<>(timers);
        unwritten = () ->
        {
            final ByteArrayOutputStream out = new ByteArrayOutputStream();
            try (snapshot)
            {
                snapshot.writeTo(out);
            }
            catch (final IOException ex)
            {
                throw new UncheckedIOException(ex);
            }
            log.image = new VirtualLog.Image(index, out.toByteArray(), frozenTimers);
            entry.compare("snapshot", log.image.state(), process);
        };
        if (snapshot.isFrozen())
        {
            process.after(5 * world.delayNs(), this::writeSnapshot);
        }
        else
        {
            writeSnapshot();
        }
    }

    private void writeSnapshot()
    {
        final Runnable write = unwritten;
        unwritten = null;
        if (write != null)
        {
            write.run();
        }
    }

    void ask(final VirtualRequest query, final long leastSequence)
    {
        queries.add(new Asked(query, leastSequence, world.nowNs() + MAX_DEFERRAL_NS));
        process.after(0, this::answerQueries);
        process.after(MAX_DEFERRAL_NS, () ->
        {
            if (!query.isDone())
            {
                answerQueries();
            }
        });
    }

    private void answerQueries()
    {
        if (applied > 0)
        {
            queries.removeIf(asked -> tryAnswer(asked, log.entries.get(applied - 1)));
        }
    }

    private boolean tryAnswer(final Asked asked, final VirtualEntry last)
    {
        if (last.sequence < asked.leastSequence)
        {
            return false;
        }
        final VirtualCall call = new VirtualCall(asked.query.bytes, last, world.nowNs() < asked.untilNs);
        try
        {
            machine.onQuery(call, call);
        }
        catch (final RuntimeException ex)
        {
            asked.query.respond(null, new SynodException(Reason.QUERY_FAILED, "the state machine threw " + ex, ex));
        }
        if (!call.isDeferred())
        {
            asked.query.respond(call.result(), null);
        }
        return asked.query.isDone();
    }

    void lead(final boolean newIsLeader)
    {
        isLeader = newIsLeader;
    }

    List<VirtualRequest> close()
    {
        process.kill();
        return queries.stream().map(Asked::query).toList();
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

    @Override
    public boolean isLeader()
    {
        return isLeader;
    }
}
