// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions;

import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import io.synod.LogOptions;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.support.Causes;
import io.synod.transactions.protocol.Verdict;
import io.synod.transactions.protocol.Wire;

/**
 * Splits a partition at a key, from the client's side. It creates an empty partition (the target), and asks the key's
 * owner to split. The owner then offers its upper keys to the target. The run ends when a partition starts at the key.
 */
final class SplitRun
{
    private final CompletableFuture<Void> result = new CompletableFuture<>();
    private final StoreClient client;
    private final byte[] key;
    private int target = Wire.NOBODY;
    /**
     * Whether the owner may have offered its keys to the target. If so, a retry needs a new target, because a target
     * accepts only one offer.
     */
    private boolean wasOffered;

    SplitRun(final StoreClient client, final byte[] key)
    {
        this.client = client;
        this.key = key;
    }

    CompletableFuture<Void> start()
    {
        StoreClient.forward(StoreClient.repeat(tries -> step().exceptionallyCompose(thrown ->
                PartitionLink.isTransient(thrown) || Causes.hasReason(thrown, Reason.LOG_EXISTS) ?
                CompletableFuture.completedFuture(false) : CompletableFuture.failedFuture(thrown))
            .thenCompose(isDone -> isDone || result.isDone() ? CompletableFuture.completedFuture(true) :
                client.environment.backOff(tries).thenApply(due -> null)))
            .thenCompose(done -> target == Wire.NOBODY || wasOffered ? CompletableFuture.completedFuture(null) :
                dropUnusedTarget()), result);
        return result;
    }

    /**
     * Drops the target unless it has keys. Even without an offer from this split, the target may have accepted an offer
     * that was meant for an older log with the same name.
     */
    private CompletableFuture<Void> dropUnusedTarget()
    {
        return client.describe(client.link(target), result::isDone).thenCompose(found ->
            found.span() == null ? client.logs.drop(client.prefix + target) : CompletableFuture.completedFuture(null));
    }

    private CompletableFuture<Boolean> step()
    {
        final PartitionLink owner = client.linkOf(key);
        return client.describe(owner, result::isDone).exceptionallyCompose(thrown ->
            PartitionLink.isStale(thrown) ? CompletableFuture.completedFuture(null) :
            CompletableFuture.failedFuture(thrown)).thenCompose(found ->
        {
            if (found == null || found.span() == null)
            {
                return CompletableFuture.completedFuture(false);
            }
            if (!found.span().has(key))
            {
                return new GapCheck(client).checkNext(owner, found, result::isDone).thenApply(whole -> false);
            }
            if (Arrays.equals(found.span().from(), key))
            {
                return CompletableFuture.completedFuture(true);
            }
            if (wasOffered && found.splitTarget() == target)
            {
                // Check that the target still exists. If a restore or an operator has removed the target, the owner
                // would wait for it forever.
                return client.describe(client.link(target), result::isDone).thenApply(waiting -> false);
            }
            // Skip a target that has the owner's number. A restore can remove the target, and another split can then
            // give its number to the partition that now owns the key.
            final boolean hasTarget = target != Wire.NOBODY && target != owner.number && !wasOffered;
            return new GapCheck(client).checkTarget(owner, found, result::isDone)
                .thenCompose(whole -> (hasTarget ? offer(owner) : createTarget()).thenApply(done -> false));
        });
    }

    /**
     * Creates the next partition's log. It does not reuse the number of a missing partition. It waits for the new log's
     * first response, so that the log has a leader when the owner sends its offer.
     */
    private CompletableFuture<?> createTarget()
    {
        final StoreAdmin admin = new StoreAdmin(client);
        return admin.discover().thenCompose(survey -> nextLog(admin, Math.max(0, survey.highestNamed())))
            .thenCompose(log -> client.logs.create(log.getKey(), log.getValue())).thenCompose(log ->
            {
                target = admin.numberOf(log);
                wasOffered = false;
                return client.describe(client.link(target), result::isDone);
            });
    }

    private CompletableFuture<Map.Entry<String, LogOptions>> nextLog(final StoreAdmin admin, final int highestNamed)
    {
        return admin.logs().thenCombine(client.logs.list(client.prefix), (partitions, all) ->
        {
            final int number = all.stream().mapToInt(admin::numberOf).reduce(highestNamed, Math::max) + 1;
            if (number >= Wire.MAX_PARTITIONS)
            {
                throw new SynodException(Reason.LIMIT_REACHED,
                    "store " + client.name + " has used all " + Wire.MAX_PARTITIONS + " numbers for partitions");
            }
            return Map.entry(client.prefix + number, partitions.get(0).options());
        });
    }

    private CompletableFuture<?> offer(final PartitionLink owner)
    {
        wasOffered = true;
        return owner.submit(Wire.begin(Wire.SPLIT).writeBytes(key).writeInt(target), result::isDone)
            .thenAccept(response -> wasOffered = response.verdict() == Verdict.OK);
    }
}
