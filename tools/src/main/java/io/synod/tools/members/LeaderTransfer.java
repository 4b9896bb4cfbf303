// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.members;

import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;

import io.synod.LogDescription;
import io.synod.NamedLogs;
import io.synod.ReplicaInfo;
import io.synod.node.ClientConfig;
import io.synod.node.SynodClient;
import io.synod.tools.cli.CommandFailure;
import io.synod.tools.logs.DescribeTool;
import io.synod.tools.topics.TopicDescribeCommand;
import io.synod.topics.format.TopicLogs;

/** Makes a member the leader of a named log, or of all logs of a topic, and waits until it has taken over. */
record LeaderTransfer(ClientConfig config, int memberId, long timeoutNs, PrintWriter out)
{
    private static final long POLL_MS = 200;
    private static final long MIN_REQUEST_TIMEOUT_NS = 5_000_000_000L;

    /**
     * Transfers the leadership, and returns an error message on failure. If the name is both a log's and a topic's, it
     * means the log.
     */
    Optional<String> run(final String name) throws InterruptedException
    {
        final long startNs = System.nanoTime();
        try (SynodClient client = config.connect())
        {
            return transfer(client.logs(), name, startNs);
        }
    }

    private Optional<String> transfer(final NamedLogs logs, final String name, final long startNs)
        throws InterruptedException
    {
        final boolean isLog = await(logs.find(name)).isPresent();
        final String kind = isLog ? "log" : "topic";
        final Supplier<CompletableFuture<List<LogDescription>>> parts = () -> isLog ?
            logs.describe(name).thenApply(List::of) :
            logs.describeAll(name + "/").thenApply(all ->
                all.isEmpty() ? all : TopicDescribeCommand.partsOf(new TopicLogs(name), all));
        final List<LogDescription> all = await(parts.get());
        final List<String> chosen = namesOf(all, this::votes);
        final String describe = "'synod " + kind + " describe " + name + "'";
        if (chosen.isEmpty())
        {
            return Optional.of(all.isEmpty() ? "there is no log or topic '" + name + "': see 'synod log list'" :
                "member " + memberId + " has no running replica of " + kind + " " + name + " that votes, so it " +
                "cannot lead: choose a follower from " + describe);
        }
        final String undo = "'synod log alter " + (isLog ? name : "--prefix " + name + "/") + " --leader auto'";
        await(CompletableFuture.allOf(chosen.stream().map(log ->
            logs.alter(log, options -> options.withLeader(memberId))).toArray(CompletableFuture<?>[]::new)));
        final Set<String> awaited = Set.copyOf(chosen);
        for (List<String> waiting = chosen; !waiting.isEmpty(); Thread.sleep(waiting.isEmpty() ? 0 : POLL_MS))
        {
            if (System.nanoTime() - startNs >= timeoutNs)
            {
                return Optional.of("member " + memberId + " does not lead " + DescribeTool.some(waiting) + " yet, " +
                    "and takes over when it has caught up: check with " + describe + ", or cancel with " + undo);
            }
            waiting = namesOf(await(parts.get()), log -> awaited.contains(log.info().name()) && !leads(log));
        }
        final List<String> others = namesOf(all, log -> !votes(log));
        out.println("member " + memberId + " leads " +
            (others.isEmpty() ? "" : chosen.size() + " of the " + all.size() + " logs of ") + kind + " " + name +
            (others.isEmpty() ? "" : "; it has no voting replica of " + DescribeTool.some(others)));
        out.println("this overrides priorities and balancing, until you run " + undo);
        return Optional.empty();
    }

    private static List<String> namesOf(final List<LogDescription> logs, final Predicate<LogDescription> filter)
    {
        return logs.stream().filter(filter).map(log -> log.info().name()).toList();
    }

    private boolean leads(final LogDescription log)
    {
        return log.leader().filter(leader -> leader.member() == memberId).isPresent();
    }

    private boolean votes(final LogDescription log)
    {
        return leads(log) || log.replicas().stream()
            .anyMatch(replica -> replica.member() == memberId && replica.role() == ReplicaInfo.Role.FOLLOWER);
    }

    private <T> T await(final CompletableFuture<T> request) throws InterruptedException
    {
        return CommandFailure.await(request, config, Math.max(timeoutNs, MIN_REQUEST_TIMEOUT_NS));
    }
}
