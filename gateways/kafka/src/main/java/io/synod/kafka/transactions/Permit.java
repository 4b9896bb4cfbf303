// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.transactions;

import java.util.concurrent.CompletableFuture;

import org.apache.kafka.common.protocol.Errors;

import io.synod.LogInfo;
import io.synod.store.Store;
import io.synod.topics.format.TransactionTag;
import io.synod.topics.transactional.StoredTransaction;
import io.synod.topics.transactional.StoredTransaction.Part;
import io.synod.topics.transactional.StoredTransaction.State;
import io.synod.topics.transactional.TransactionKeys;

/**
 * What a gateway has read about a transactional id, just before it appends the id's batches.
 *
 * @param found   null if the id is unknown, or a restore has fenced its producer.
 * @param askedNs when the read began.
 */
public record Permit(StoredTransaction found, long askedNs)
{
    /**
     * Reads the id's state linearizably. A record from before the store's last restore does not count: its producer is
     * fenced, but the coordinator may store that only at the producer's next request.
     */
    public static CompletableFuture<Permit> read(final Store store, final String id, final long nowNs)
    {
        return store.get(TransactionKeys.OPEN + id)
            .thenCompose(open -> open.isPresent() ? CompletableFuture.completedFuture(open) :
                store.get(TransactionKeys.IDLE + id))
            .thenCombine(
                store.capacity(), (key, capacity) -> key.filter(each -> each.revision() > capacity.restoredAt()))
            .thenApply(key -> new Permit(key.map(each -> StoredTransaction.decode(each.value())).orElse(null), nowNs));
    }

    /** Throws a retriable exception if the transaction knows a newer log of this name than the gateway. */
    public void checkLog(final LogInfo log)
    {
        if (found != null &&
            found.partitions().stream().anyMatch(each -> each.logId() > log.id() && each.logName().equals(log.name())))
        {
            throw Errors.NOT_LEADER_OR_FOLLOWER.exception("the topic has just been created again");
        }
    }

    /** Throws Kafka's exception unless this producer has an ongoing transaction that includes the partition. */
    public void check(final long producerId, final short epoch, final int logId, final int leaderEpoch)
    {
        if (found == null || (producerId != found.producer().id() && producerId != found.producer().formerId()))
        {
            throw Errors.INVALID_PRODUCER_ID_MAPPING.exception();
        }
        if (producerId != found.producer().id() || epoch != found.producer().epoch())
        {
            throw Errors.INVALID_PRODUCER_EPOCH.exception();
        }
        final Part part = found.part(logId).filter(each -> found.state() == State.ONGOING).orElseThrow(
            () -> Errors.INVALID_TXN_STATE.exception("the producer has no ongoing transaction with this partition"));
        if (leaderEpoch != part.leaderEpoch())
        {
            // Either this gateway has yet to learn the epoch, or the coordinator is about to abort the transaction.
            throw Errors.NOT_LEADER_OR_FOLLOWER.exception("the partition has been restored");
        }
    }

    public TransactionTag tag()
    {
        return found.tag();
    }

    /** Whether the fence of this transaction, if it has ended meanwhile, cannot have expired yet. */
    public boolean isRecent(final long nowNs)
    {
        return nowNs - askedNs < Fences.PERMIT.toNanos();
    }
}
