// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

import io.synod.Consistency;

/**
 * Manages any lease of a cluster by its id. Obtain it from {@link Store#leaseTable}. It is meant for servers, such as
 * gateways, whose clients hold and renew leases themselves. Other applications use {@link Store#newLease}, which renews
 * the lease automatically.
 * <p>
 * A client whose credentials have a key prefix sees and uses only its own leases. Requests for other leases fail with
 * {@link Refusal#NO_RIGHT}.
 */
public final class LeaseTable
{
    private final StoreLog log;

    LeaseTable(final StoreLog log)
    {
        this.log = log;
    }

    /**
     * Creates a lease. It ends unless {@link #renew} is called in time.
     *
     * @param id  the requested id; 0 for any free one.
     * @param ttl time to live, at least 1 second.
     * @return the id. Fails with {@link Refusal#LEASE_EXISTS} if it is taken.
     */
    public CompletableFuture<Long> grant(final long id, final Duration ttl)
    {
        Objects.requireNonNull(ttl, "ttl must not be null");
        return log.submit(Request.grant(id, ttl.toNanos()), (revision, in) -> in.readLong());
    }

    /**
     * Resets the remaining time of a lease to its full time to live.
     *
     * @return the time to live; zero if the lease does not exist or has ended.
     */
    public CompletableFuture<Duration> renew(final long id)
    {
        return log.submit(Request.renew(List.of(id)), (revision, in) ->
        {
            in.readInt();
            return Duration.ofNanos(in.readLong());
        });
    }

    /** Ends a lease and deletes all its keys at one revision. */
    public CompletableFuture<Void> end(final long id)
    {
        return log.submit(Request.of(Request.REVOKE, id), (revision, in) -> null);
    }

    /** Reads the remaining time and the keys of a lease. Fails with {@link Refusal#NO_LEASE} if it does not exist. */
    public CompletableFuture<LeaseStatus> status(final long id)
    {
        return status(id, null, new ArrayList<>());
    }

    private CompletableFuture<LeaseStatus> status(final long id, final byte[] after, final List<byte[]> found)
    {
        final boolean[] hasMore = new boolean[1];
        return log.query(Request.lease(id, after), Consistency.LINEARIZABLE, (revision, in) ->
        {
            final LeaseStatus lease = LeaseStatus.read(id, in);
            found.addAll(lease.keys());
            hasMore[0] = in.readBoolean();
            return lease;
        }).thenCompose(lease -> hasMore[0] ? status(id, found.get(found.size() - 1), found) :
            CompletableFuture.completedFuture(new LeaseStatus(id, lease.ttl(), lease.left(), List.copyOf(found))));
    }

    /** Lists the ids of all leases, in ascending order. */
    public CompletableFuture<List<Long>> numbers()
    {
        return numbers(Long.MIN_VALUE, new ArrayList<>());
    }

    private CompletableFuture<List<Long>> numbers(final long from, final List<Long> found)
    {
        return log.query(Request.of(Request.LEASES, from), Consistency.LINEARIZABLE, (revision, in) ->
        {
            in.readLong();
            return found.addAll(in.readList(Long.BYTES, MessageReader::readLong));
        }).thenCompose(hasAdded -> !hasAdded || found.get(found.size() - 1) == Long.MAX_VALUE ?
            CompletableFuture.completedFuture(List.copyOf(found)) : numbers(found.get(found.size() - 1) + 1, found));
    }
}
