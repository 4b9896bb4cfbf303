// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.ReplicatedStateMachine;
import io.synod.catalog.Catalog;
import io.synod.catalog.CatalogAgent;
import io.synod.catalog.CatalogEntry;
import io.synod.catalog.CatalogMachine;
import io.synod.catalog.Replicas;
import io.synod.catalog.Roll;
import io.synod.feed.BatchCursor;
import io.synod.feed.LogCursor;
import io.synod.protocol.Entry;
import io.synod.protocol.MemberSet;
import io.synod.transport.client.MemberOrder;

/** A machine of a {@link CatalogRun}: its directories, its production agent, and its copy of the catalog. */
final class CatalogNode implements Replicas
{
    private static final long TICK_NS = 20_000_000L;
    private static final long DISK_NS = 5_000_000L;

    /** A command or a query, as the state machine takes it. */
    private record Input(long sequence, long timeNs, long sessionId, DirectBuffer buffer, int offset, int length)
        implements ReplicatedStateMachine.Command, ReplicatedStateMachine.Query
    {
    }

    /** A request that waits until the catalog has applied a sequence. The query is null for a command. */
    private record Waiting(long sequence, DirectBuffer query, CompletableFuture<byte[]> response)
    {
    }

    final int id;
    final Map<Integer, CatalogReplica> disk = new TreeMap<>();
    /** Null while the machine is down. */
    CatalogAgent agent;
    /** Until then the agent and the applier, respectively, get no CPU. */
    long agentStallNs;
    long applierStallNs;
    private final CatalogRun run;
    private final Set<Integer> busy = new TreeSet<>();
    private final List<Waiting> waiting = new ArrayList<>();
    private final Map<Long, byte[]> responses = new HashMap<>();
    private Roll nodes = Roll.NONE;
    private CatalogMachine machine;
    private long applied;
    private int life;
    private long dueNs;

    CatalogNode(final CatalogRun run, final int id)
    {
        this.run = run;
        this.id = id;
    }

    void start()
    {
        if (agent == null)
        {
            agent = new CatalogAgent(id, this, run.linkOf(id), () -> dueNs = 0, run.events.nowNs());
            newMachine();
            dueNs = 0;
            later(0, this::tick);
        }
    }

    void crash()
    {
        life++;
        agent = null;
        busy.clear();
        disk.values().forEach(CatalogReplica::close);
        failWaiting();
    }

    private void newMachine()
    {
        machine = agent.newMachine();
        applied = 0;
        responses.clear();
        failWaiting();
    }

    private void failWaiting()
    {
        final List<Waiting> lost = List.copyOf(waiting);
        waiting.clear();
        lost.forEach(request -> request.response().completeExceptionally(CatalogRun.lost()));
    }

    private void later(final long delayNs, final Runnable action)
    {
        final int ofLife = life;
        run.events.after(delayNs, () ->
        {
            if (life == ofLife)
            {
                action.run();
            }
        });
    }

    private void tick()
    {
        later(run.random.between(TICK_NS / 2, TICK_NS), this::tick);
        final long nowNs = run.events.nowNs();
        if (MemberSet.size(run.reached(id) & run.nodes.voters()) > MemberSet.size(run.nodes.voters()) / 2)
        {
            nodes = run.nodes;
        }
        disk.values().forEach(CatalogReplica::tick);
        if (nowNs >= applierStallNs)
        {
            apply(run.random.pick(1, 3, 100));
        }
        if (nowNs >= dueNs && nowNs >= agentStallNs)
        {
            dueNs = nowNs + agent.work(nowNs);
        }
    }

    /** Applies only some commands, so that the agent sees the states of a replay. */
    private void apply(final int limit)
    {
        final CatalogReplica own = disk.get(Catalog.ID);
        if (own != null && own.replica != null && applied < own.replica.decidedSequence())
        {
            final LogCursor cursor = new LogCursor(own.journal::read);
            final Entry entry = new Entry();
            cursor.seek(applied + 1);
            for (int i = 0; i < limit && cursor.read(own.replica.decidedThrough(), entry); i++)
            {
                final BatchCursor batch = new BatchCursor()
                    .wrap(entry.buffer(), entry.offset(), entry.length(), entry.firstSequence()).skipTo(applied + 1);
                batch.next();
                applied++;
                machine.onCommand(new Input(applied, 0, 0, batch.buffer(), batch.offset(), batch.length()),
                    (buffer, offset, length) -> responses.put(applied, copy(buffer, offset, length)));
                cursor.moveTo(applied + 1);
                run.checker.onApplied(agent.catalog(), machine.digest());
            }
        }
        for (final Waiting request : List.copyOf(waiting))
        {
            if (request.sequence() <= applied && waiting.remove(request))
            {
                respond(request);
            }
        }
    }

    private void respond(final Waiting request)
    {
        if (request.query() == null)
        {
            request.response().complete(responses.get(request.sequence()));
            return;
        }
        machine.onQuery(new Input(applied, 0, 0, request.query(), 0, request.query().capacity()),
            (buffer, offset, length) -> request.response().complete(copy(buffer, offset, length)));
    }

    private static byte[] copy(final DirectBuffer buffer, final int offset, final int length)
    {
        final byte[] bytes = new byte[length];
        buffer.getBytes(offset, bytes);
        return bytes;
    }

    /** Serves a command or a linearizable query of the catalog. Returns null if this node cannot do that now. */
    CompletableFuture<byte[]> serve(final byte[] request, final boolean isQuery)
    {
        final CatalogReplica own = agent == null ? null : disk.get(Catalog.ID);
        final CompletableFuture<Long> decided = own == null ? null : own.propose(isQuery ? null : request);
        return decided == null ? null : decided.thenCompose(sequence ->
        {
            final CompletableFuture<byte[]> response = new CompletableFuture<>();
            waiting.add(new Waiting(sequence, isQuery ? new UnsafeBuffer(request) : null, response));
            return response;
        });
    }

    @Override
    public Local nodes()
    {
        return new Local(false, false, MemberSet.EMPTY, nodes, false, run.reached(id), null, false);
    }

    @Override
    public Collection<Integer> ids()
    {
        return List.copyOf(disk.keySet());
    }

    @Override
    public Local replica(final int logId)
    {
        return busy.contains(logId) ? Local.BUSY : disk.containsKey(logId) ? disk.get(logId).local() : null;
    }

    @Override
    public void found(final CatalogEntry entry, final long founders)
    {
        open(entry, founders, false);
    }

    @Override
    public void join(final CatalogEntry entry)
    {
        open(entry, MemberSet.EMPTY, true);
    }

    private void open(final CatalogEntry entry, final long founders, final boolean isJoining)
    {
        onDisk(entry.id(), () ->
        {
            final CatalogReplica replica =
                disk.computeIfAbsent(entry.id(), logId -> new CatalogReplica(run, this, logId, run.newDigest()));
            replica.close();
            replica.isJoining = isJoining;
            replica.founders = founders;
            replica.leadsFirst = !isJoining && entry.wanted().leader() == id;
            if (entry.id() == Catalog.ID)
            {
                newMachine();
            }
            run.onOpened(this);
        });
    }

    @Override
    public void delete(final int logId)
    {
        onDisk(logId, () ->
        {
            final CatalogReplica deleted = disk.remove(logId);
            run.checker.onDeleted(logId, id, deleted.digest);
            deleted.close();
        });
    }

    private void onDisk(final int logId, final Runnable change)
    {
        busy.add(logId);
        later(run.random.exponential(DISK_NS), () ->
        {
            change.run();
            busy.remove(logId);
            dueNs = 0;
        });
    }

    @Override
    public void change(final int logId, final int epoch, final MemberOrder order)
    {
        later(run.random.exponential(DISK_NS), () ->
        {
            if (disk.containsKey(logId))
            {
                disk.get(logId).change(epoch, order);
            }
        });
    }
}
