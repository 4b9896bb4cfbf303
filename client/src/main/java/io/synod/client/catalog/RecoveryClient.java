// SPDX-License-Identifier: Apache-2.0
package io.synod.client.catalog;

import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

import io.synod.LogInfo;
import io.synod.LogSurvivors;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.spi.PartitionMarks;
import io.synod.spi.ReservedProperties;

/** Sends an operator's requests for the {@link Recovery} of a log. Thread-safe; never blocks. */
public final class RecoveryClient
{
    private final CatalogClient catalog;
    private final LongSupplier tokens;

    RecoveryClient(final CatalogClient catalog, final LongSupplier tokens)
    {
        this.catalog = catalog;
        this.tokens = tokens;
    }

    /** Asks the running nodes what their replicas of a log contain. */
    public CompletableFuture<LogSurvivors> findSurvivors(final String name)
    {
        return examine(name).thenApply(found -> found.recovery().survivors(found.entries().get(0)));
    }

    /** Continues a log from a node's replica, and completes when it has a leader. */
    public CompletableFuture<CatalogEntry> recover(final String name, final int survivor)
    {
        return examine(name).thenCompose(found ->
        {
            final LogSurvivors survivors = found.recovery().survivors(found.entries().get(0));
            check(survivors, survivor);
            final Request.Recover request =
                new Request.Recover(name, found.recovery().inquiry().round(), survivor, tokens.getAsLong());
            return markCut(survivors, survivor).thenCompose(marked -> order(request));
        });
    }

    /** Marks a topic's partition before the order, so that no client can read the continued log without the mark. */
    private CompletableFuture<CatalogEntry> markCut(final LogSurvivors survivors, final int survivor)
    {
        final String name = survivors.log().name();
        final long last = survivors.replicas().stream().filter(replica -> replica.member() == survivor)
            .mapToLong(LogSurvivors.Replica::lastSequence).findFirst().orElseThrow();
        return catalog.alter(name, options -> new PartitionMarks(name, options).withCut(last));
    }

    private CompletableFuture<CatalogEntry> order(final Request.Recover request)
    {
        final String name = request.name();
        return catalog.submit(request).thenCompose(answer -> switch (answer.status())
        {
            case OK -> await(new Request.Await(name, true)).thenApply(ended -> outcomeOf(ended, request));
            // Another inquiry has begun, or the log has changed its members.
            case CONFLICT -> recover(name, request.survivor());
            default -> throw CatalogClient.failure(answer, name);
        });
    }

    /**
     * Returns why a log cannot be continued from one replica; null if it can. A log with an outbox sends numbered
     * messages to other logs. After a recovery it would reuse the numbers of lost messages, and those logs would
     * discard the new messages as duplicates.
     */
    public static String obstacleOf(final LogInfo log)
    {
        if (ReservedProperties.hasDecisions(log.options()))
        {
            return keepsDecisions(log.name(), "recovered");
        }
        final boolean hasOutbox = log.options().machine().isPresent() &&
            log.options().property(ReservedProperties.OUTBOX).orElse("").equals("true");
        if (!hasOutbox)
        {
            return null;
        }
        return "the log '" + log.name() + "' cannot be recovered alone, because it sends messages to other logs, as " +
            "a partitioned store or an atomic appender does: stop the cluster and use 'synod recover', which " +
            "repairs all logs together, or drop the log";
    }

    static String keepsDecisions(final String name, final String verb)
    {
        return "the log '" + name + "' cannot be " + verb + " alone, because it has the outcomes of transactions in " +
            "other logs: stop the cluster and use 'synod recover', which repairs all logs together. To accept that " +
            "a transaction may be committed only in part, run 'synod log alter " + name +
            " --allow-torn-transactions' first";
    }

    private static void check(final LogSurvivors survivors, final int survivor)
    {
        final String name = survivors.log().name();
        if (survivors.hasMajority())
        {
            throw new SynodException(Reason.MISUSE, "the log '" + name + "' still has a majority, and is not " +
                "recovered: if it does not work, run 'synod doctor'");
        }
        final String obstacle = obstacleOf(survivors.log());
        if (obstacle != null)
        {
            throw new SynodException(Reason.UNSUPPORTED, obstacle);
        }
        if (survivors.replicas().stream().noneMatch(replica -> replica.isUsable() && replica.member() == survivor))
        {
            throw new SynodException(Reason.MISUSE, "member " + survivor + " is not running, or has no readable " +
                "replica of the log '" + name + "': run 'synod log recover " + name + " --dry-run' to find one");
        }
    }

    private static CatalogEntry outcomeOf(final Answer answer, final Request.Recover request)
    {
        final Recovery.Order order = answer.recovery().order();
        if (order.token() != request.token())
        {
            throw new SynodException(Reason.UNKNOWN_OUTCOME, "another client has recovered or dropped the log '" +
                request.name() + "' meanwhile: run 'synod log list' to see its state");
        }
        if (answer.recovery().isPending(answer.entries().get(0)))
        {
            throw new SynodException(Reason.FAULTED, "member " + order.survivor() + " could not continue the log '" +
                request.name() + "': " + order.failure() + ". The log stays unavailable, and all its replicas are " +
                "kept: remove the cause and recover it again, or recover it from another member");
        }
        return answer.entries().get(0);
    }

    /** Starts an inquiry and waits for its end. Starts over if another client's recovery order has cleared it. */
    private CompletableFuture<Answer> examine(final String name)
    {
        return catalog.submit(new Request.Examine(LogNames.check(name)))
            .thenCompose(answer -> answer.status() == Status.OK ? await(new Request.Await(name, false)) :
            CompletableFuture.failedFuture(CatalogClient.failure(answer, name)))
            .thenCompose(found ->
            found.recovery().inquiry().round() == 0 ? examine(name) : CompletableFuture.completedFuture(found));
    }

    private CompletableFuture<Answer> await(final Request.Await query)
    {
        return catalog.await(query, query.name(), answer -> answer);
    }
}
