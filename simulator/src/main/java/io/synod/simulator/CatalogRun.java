// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

import org.agrona.DirectBuffer;

import io.synod.Consistency;
import io.synod.SynodException;
import io.synod.annotation.Internal;
import io.synod.catalog.Catalog;
import io.synod.catalog.CatalogEntry;
import io.synod.catalog.CatalogLink;
import io.synod.catalog.Roll;
import io.synod.failure.Reason;
import io.synod.protocol.InvariantViolation;
import io.synod.protocol.MemberSet;
import io.synod.simulator.check.Violation;

/**
 * Creates, drops and moves named logs while nodes crash, stall, lose their links and disks, and are added and removed.
 * The catalog, its agents and clients, and the replicas of all logs are production code. Log 0 is only a list of nodes.
 */
@Internal
public final class CatalogRun
{
    static final int MAX_NODES = 6;
    /** Stands for a client, which reaches every node. */
    static final int OUTSIDE = MAX_NODES;

    private static final long SECOND_NS = 1_000_000_000L;
    private static final long FAULTS_NS = 20 * SECOND_NS;
    private static final long HEALING_NS = 200 * SECOND_NS;
    private static final long DELAY_NS = 500_000L;
    private static final long RETRY_NS = 50_000_000L;

    final EventQueue events = new EventQueue();
    final SimRandom random;
    final CatalogChecker checker = new CatalogChecker();
    final CatalogNode[] machines = new CatalogNode[MAX_NODES];
    final List<CatalogUser> users = new ArrayList<>();
    /** The membership of log 0. */
    Roll nodes;
    /** The machines that do not restart. */
    long dead;
    boolean hasLostDisks;
    boolean isHealed;
    private final CatalogOperator operator = new CatalogOperator(this);
    private final Consumer<String> lines;
    private final long[][] cutUntilNs = new long[MAX_NODES + 1][MAX_NODES + 1];
    private final long[][] arrivesNs = new long[MAX_NODES][MAX_NODES];
    private long lastDigest;
    private long frames;
    private long crashes;
    private long cuts;

    private CatalogRun(final long seed, final Consumer<String> lines)
    {
        this.lines = lines;
        random = new SimRandom(seed, "catalog");
        nodes = new Roll(1, MemberSet.ofFirst(random.pick(1, 2, 3, 3, 3, 4, 5)), MemberSet.EMPTY);
        dead = ~nodes.voters();
        Arrays.setAll(machines, id -> new CatalogNode(this, id));
    }

    /** Runs a seed. */
    public static SimReport run(final long seed)
    {
        return run(seed, null);
    }

    static SimReport run(final long seed, final Consumer<String> lines)
    {
        final CatalogRun run = new CatalogRun(seed, lines);
        String failure = null;
        try
        {
            run.play();
        }
        catch (final Violation found)
        {
            failure = found.getMessage();
        }
        catch (final InvariantViolation found)
        {
            failure = "Verify: " + found.getMessage();
        }
        catch (final RuntimeException found)
        {
            failure = "Exception: " + found + SimRun.at(found);
        }
        final long commands = run.checker.logs.values().stream().mapToLong(log -> log.acknowledged).sum();
        return new SimReport(seed, failure, run.random.nextLong(), run.events.nowNs(), run.frames, 0, run.crashes,
            run.cuts, commands, 0, run.frames, 0, 0, run.checker.memberships, false);
    }

    private void play()
    {
        // The nodes get the option one after another.
        Arrays.stream(machines).forEach(node -> restart(node, random.exponential(SECOND_NS / 3)));
        for (int i = random.between(2, 8); i > 0; i--)
        {
            users.add(new CatalogUser(this, "log-" + i));
        }
        for (int i = random.between(0, 40); i > 0; i--)
        {
            final CatalogNode node = machines[random.between(0, MAX_NODES - 1)];
            events.after(random.between(0, FAULTS_NS), () -> inject(node));
        }
        for (int i = random.between(2, 12); i > 0; i--)
        {
            events.after(random.between(0, FAULTS_NS), operator::act);
        }
        runFor(FAULTS_NS);
        isHealed = true;
        for (String lack = lack(); lack != null; lack = lack())
        {
            Violation.check(events.nowNs() < FAULTS_NS + HEALING_NS, "V2", lack + "; nodes " + nodes);
            runFor(SECOND_NS);
        }
    }

    private void runFor(final long durationNs)
    {
        for (final long limitNs = events.nowNs() + durationNs; events.nowNs() < limitNs;)
        {
            final long stepNs = Math.min(limitNs, events.nowNs() + SECOND_NS / 4);
            boolean goesOn = true;
            while (goesOn)
            {
                goesOn = events.step(stepNs);
            }
            if (lines != null)
            {
                lines.accept("{\"t\":" + events.nowNs() + ",\"nodes\":\"" + nodes + "\",\"running\":" +
                    reached(OUTSIDE) + ",\"catalog\":\"" + checker.entries.values() + "\"}");
            }
        }
    }

    /** Faults at random times would seldom hit the few milliseconds in which a replica starts. */
    void onOpened(final CatalogNode node)
    {
        if (!isHealed && random.chance(0.05))
        {
            final boolean losesFiles = random.chance(0.5);
            events.after(random.exponential(RETRY_NS), losesFiles ? () -> operator.damage(node) : () -> inject(node));
        }
    }

    private void inject(final CatalogNode node)
    {
        final long untilNs = events.nowNs() + random.exponential(2 * SECOND_NS);
        switch (random.between(0, 4))
        {
            case 0, 1 ->
            {
                crashes++;
                node.crash();
                restart(node, untilNs - events.nowNs());
            }
            case 2 -> node.agentStallNs = untilNs;
            case 3 -> node.applierStallNs = untilNs;
            default ->
            {
                cuts++;
                for (int peer = 0; peer < MAX_NODES; peer++)
                {
                    cutUntilNs[node.id][peer] = peer != node.id && random.chance(0.7) ? untilNs : 0;
                }
            }
        }
    }

    private void restart(final CatalogNode node, final long delayNs)
    {
        events.after(delayNs, () ->
        {
            if (!MemberSet.contains(dead, node.id))
            {
                node.start();
            }
        });
    }

    /** Returns what the healed cluster has yet to achieve, or null. */
    private String lack()
    {
        if (operator.isBusy)
        {
            return "a node is not removed: " + checker.entries.values();
        }
        for (final CatalogUser user : users)
        {
            if (user.isWaiting || user.isDoomed || user.id == 0 || user.acknowledgedNs < FAULTS_NS)
            {
                return user.name + " is not served: " + checker.entries.values();
            }
        }
        final int[] replicas = new int[MAX_NODES];
        for (final CatalogEntry entry : checker.entries.values())
        {
            final int size = entry.id() == Catalog.ID ? MAX_NODES : entry.options().replicas();
            final CatalogReplica leader = reach(OUTSIDE, Math.max(0, entry.wanted().leader()), entry.id());
            if (!entry.isSettled() || (entry.nodes() & ~nodes.voters()) != MemberSet.EMPTY ||
                MemberSet.size(entry.nodes()) != Math.min(size, MemberSet.size(nodes.voters())) ||
                (entry.id() != Catalog.ID && (leader == null || !leader.leads())))
            {
                return "a log is not in its place: " + entry;
            }
            Arrays.setAll(replicas, node -> replicas[node] + (MemberSet.contains(entry.nodes(), node) ? 1 : 0));
        }
        final int most = Arrays.stream(replicas).max().orElseThrow();
        for (final CatalogNode node : machines)
        {
            if (node.disk.size() != replicas[node.id] || node.disk.values().stream().anyMatch(
                replica -> replica.replica == null || !checker.entries.containsKey(replica.id)))
            {
                return "node " + node.id + " has the directories " + node.disk.keySet();
            }
            if (MemberSet.contains(nodes.voters(), node.id) && replicas[node.id] < most - 1)
            {
                return "the replicas are uneven: " + Arrays.toString(replicas);
            }
        }
        return null;
    }

    long newDigest()
    {
        return ++lastDigest;
    }

    private boolean isLinked(final int from, final int to)
    {
        return machines[to].agent != null && events.nowNs() >= Math.max(cutUntilNs[from][to], cutUntilNs[to][from]);
    }

    /** The running nodes to which a node has working links, itself included. */
    long reached(final int from)
    {
        long reached = MemberSet.EMPTY;
        for (int to = 0; to < MAX_NODES; to++)
        {
            reached |= isLinked(from, to) ? MemberSet.of(to) : MemberSet.EMPTY;
        }
        return reached;
    }

    /** Returns null unless the node can be reached, and has a directory for the log. */
    CatalogReplica reach(final int from, final int to, final int id)
    {
        return isLinked(from, to) ? machines[to].disk.get(id) : null;
    }

    void send(final int from, final int to, final int id, final DirectBuffer frame)
    {
        frames++;
        // Healed links keep the order, as the transport does. Otherwise a learner may fetch slower than the log grows.
        final long dueNs = events.nowNs() + random.exponential(DELAY_NS);
        arrivesNs[from][to] = isHealed ? Math.max(arrivesNs[from][to] + 1, dueNs) : dueNs;
        events.after(arrivesNs[from][to] - events.nowNs(), () ->
        {
            final CatalogReplica receiver = reach(from, to, id);
            if (receiver != null)
            {
                receiver.onFrame(frame);
            }
        });
    }

    static SynodException lost()
    {
        return new SynodException(Reason.UNKNOWN_OUTCOME, "the response was lost");
    }

    /** A connection to the catalog. Requests can be late, and the responses to commands can be lost. */
    CatalogLink linkOf(final int from)
    {
        return new CatalogLink()
        {
            @Override
            public CompletableFuture<byte[]> submit(final byte[] command)
            {
                final CompletableFuture<byte[]> response = new CompletableFuture<>();
                request(from, command, false, response);
                if (from != OUTSIDE && !isHealed && random.chance(0.1))
                {
                    // An agent that has given up on a command repeats it, and the first one may still arrive.
                    events.after(random.exponential(SECOND_NS),
                        () -> request(from, command, false, new CompletableFuture<>()));
                }
                return response;
            }

            @Override
            public CompletableFuture<byte[]> query(final byte[] query, final Consistency consistency)
            {
                final CompletableFuture<byte[]> response = new CompletableFuture<>();
                request(from, query, true, response);
                return response;
            }
        };
    }

    private void request(
        final int from, final byte[] bytes, final boolean isQuery, final CompletableFuture<byte[]> response)
    {
        final boolean isLate = !isHealed && random.chance(0.02);
        events.after(random.exponential(isLate ? SECOND_NS : RETRY_NS / 5), () ->
        {
            CompletableFuture<byte[]> served = null;
            for (int to = 0; to < MAX_NODES && served == null; to++)
            {
                served = isLinked(from, to) ? machines[to].serve(bytes, isQuery) : null;
            }
            if (served == null)
            {
                events.after(RETRY_NS, () -> request(from, bytes, isQuery, response));
                return;
            }
            final CompletableFuture<byte[]> unused = served.whenComplete((answer, failure) ->
                events.after(DELAY_NS, () -> respond(from, bytes, isQuery, failure == null ? answer : null, response)));
        });
    }

    private void respond(
        final int from,
        final byte[] bytes,
        final boolean isQuery,
        final byte[] answer,
        final CompletableFuture<byte[]> response)
    {
        if (answer != null && (isHealed || !random.chance(0.05)))
        {
            response.complete(answer);
        }
        else if (isQuery)
        {
            request(from, bytes, true, response);
        }
        else
        {
            response.completeExceptionally(lost());
        }
    }
}
