// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

import io.synod.support.FieldWriter;
import io.synod.support.Futures;
import io.synod.transactions.protocol.Footprint;
import io.synod.transactions.protocol.Stamp;
import io.synod.transactions.protocol.TxnPart;
import io.synod.transactions.protocol.Verdict;
import io.synod.transactions.protocol.Wire;

/**
 * A transaction's place in the queue for contended keys. The queue is ordered by tickets, which are timestamps. A claim
 * is a temporary reservation of keys: partitions reject later transactions that conflict with it. After a conflict, the
 * transaction claims all keys that it has touched, and waits until they have no locks and no claims with an earlier
 * ticket. It keeps its ticket across attempts, so it eventually becomes the first in the queue.
 */
final class ConflictWait
{
    private static final int MAX_SPAN_BYTES = 8 << 10;
    private static final long STUCK_PAUSE_NS = 200_000_000L;
    /**
     * The age at which claims are renewed. Claims last one second, and a query that waits at a partition can delay
     * their renewal by 300 ms.
     */
    private static final long RENEW_AFTER_NS = 450_000_000L;

    final Stamp ticket;
    private final StoreClient client;
    private final BooleanSupplier isAbandoned;
    private final Set<Integer> claimed = new TreeSet<>();
    private volatile Footprint footprint = Footprint.NONE;
    private volatile long claimedNs;
    private boolean wasRenewed;

    ConflictWait(final StoreClient client, final Stamp ticket, final BooleanSupplier isAbandoned)
    {
        this.client = client;
        this.ticket = ticket;
        this.isAbandoned = isAbandoned;
    }

    /**
     * Claims the keys, and waits until no lock and no earlier claim conflicts with them. Each round of queries takes at
     * most about 300 ms if all partitions have leaders.
     */
    @SuppressWarnings("NonAtomicVolatileUpdate")
    CompletableFuture<?> await(final Footprint touched)
    {
        footprint = footprint.with(touched, MAX_SPAN_BYTES);
        return StoreClient.repeat(tries -> Futures.all(askAll(tries == 0))
            .thenCompose(verdicts ->
            {
                if (verdicts.contains(Verdict.STUCK))
                {
                    // A lock is stuck, probably because a partition has no quorum. Release the claims while waiting, or
                    // they would also block keys that are not locked.
                    release(List.of());
                    return client.environment.after(STUCK_PAUSE_NS).thenApply(due -> null);
                }
                return CompletableFuture.completedFuture(verdicts.contains(Verdict.PENDING) ? null : verdicts);
            }));
    }

    /**
     * Asks each partition whether this transaction may proceed, and sends the claim first if it is new or due for
     * renewal. Failures are ignored, because claims affect only fairness, and the next attempt reports a failure that
     * persists.
     */
    private synchronized List<CompletableFuture<Verdict>> askAll(final boolean isFootprintNew)
    {
        if (isAbandoned.getAsBoolean())
        {
            return List.of();
        }
        final List<PartitionLink> links = footprint.spans().flatMap(client::linksOf).distinct().toList();
        final boolean mustClaim =
            claimed.addAll(links.stream().map(link -> link.number).toList()) || isFootprintNew || isRenewalDue();
        return links.stream().map(link -> (mustClaim ? claim(link) : ask(link))
            .handle((response, thrown) -> thrown == null ? response.verdict() : Verdict.UNKNOWN)).toList();
    }

    /**
     * Whether the claims need renewing. They are not renewed in every round, because each renewal is a command in the
     * partition's log. The renewals of many waiting transactions would slow down the one whose turn it is.
     */
    boolean isRenewalDue()
    {
        return client.environment.clock().nanoTime() - claimedNs >= RENEW_AFTER_NS;
    }

    private CompletableFuture<PartitionLink.Response> claim(final PartitionLink link)
    {
        return sendClaim(link).thenCompose(response ->
            response.verdict() == Verdict.PENDING ? ask(link) : CompletableFuture.completedFuture(response));
    }

    private CompletableFuture<PartitionLink.Response> ask(final PartitionLink link)
    {
        return link.query(Wire.begin(Wire.TURN, ticket), isAbandoned);
    }

    private CompletableFuture<PartitionLink.Response> sendClaim(final PartitionLink link)
    {
        final FieldWriter command = Wire.begin(Wire.CLAIM, ticket);
        footprint.write(command);
        claimedNs = client.environment.clock().nanoTime();
        return link.submit(command, isAbandoned).thenApply(response ->
        {
            client.onTicket(response.body().readLong());
            return response;
        });
    }

    /** Renews the claims while the transaction's function runs. */
    @SuppressWarnings("FutureReturnValueIgnored")
    synchronized void renew()
    {
        wasRenewed = true;
        claimed.forEach(partition -> sendClaim(client.link(partition)));
    }

    /**
     * Withdraws the claims. Skips the partitions in {@code committed}, where the commit has already removed them,
     * unless a renewal may have arrived after the commit.
     */
    @SuppressWarnings("FutureReturnValueIgnored")
    synchronized void release(final List<TxnPart> committed)
    {
        if (!wasRenewed)
        {
            committed.forEach(part -> claimed.remove(part.partition()));
        }
        claimed.forEach(partition -> client.link(partition).submit(Wire.begin(Wire.UNCLAIM, ticket), () -> true));
        claimed.clear();
    }
}
