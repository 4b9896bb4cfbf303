// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;

import io.synod.support.FieldWriter;
import io.synod.transactions.protocol.PartitionVerdict;
import io.synod.transactions.protocol.Stamp;
import io.synod.transactions.protocol.TxnPart;
import io.synod.transactions.protocol.Verdict;
import io.synod.transactions.protocol.Wire;

/**
 * Commits one attempt of a transaction: sends it to the coordinating partition, and finds out the outcome. The commit
 * command is sent only once. If its reply is lost, the client asks for the outcome by the attempt's id.
 */
final class Commit
{
    private static final Pattern ID = Pattern.compile("(\\p{XDigit}{1,16}-){2}\\p{XDigit}{1,16}@[0-9]{1,4}");

    final PartitionLink coordinator;
    private final StoreClient client;
    private final Stamp id;
    /**
     * True once the client has had to ask for the outcome. The commit command may then still be on its way, so the
     * coordinator must keep its record of the outcome.
     */
    private volatile boolean wasInDoubt;

    Commit(final StoreClient client, final PartitionLink coordinator, final Stamp id)
    {
        this.client = client;
        this.coordinator = coordinator;
        this.id = id;
    }

    static String idOf(final Stamp id, final int coordinator)
    {
        return id + "@" + coordinator;
    }

    static Commit parse(final StoreClient client, final String text)
    {
        if (!ID.matcher(text).matches())
        {
            throw new IllegalArgumentException("this is not the id of a transaction: pass the text that " +
                "UnknownTransactionException.transactionId returns");
        }
        final String[] words = text.split("[-@]", -1);
        return new Commit(client, client.link(Integer.parseInt(words[3])), new Stamp(
            Long.parseUnsignedLong(words[0], 16), Long.parseUnsignedLong(words[1], 16),
            Long.parseUnsignedLong(words[2], 16)));
    }

    CompletableFuture<PartitionVerdict> send(
        final Stamp ticket,
        final List<TxnPart> parts,
        final BooleanSupplier isAbandoned,
        final BooleanSupplier isOutdated)
    {
        final FieldWriter out = Wire.begin(Wire.COMMIT, id);
        ticket.write(out);
        out.writeAll(coordinator.takeSeen(), Stamp::write).writeAll(parts, TxnPart::write);
        return coordinator.submit(out, isAbandoned, isOutdated)
            .exceptionally(thrown ->
            {
                if (PartitionLink.isNotSent(thrown))
                {
                    throw TransactionRun.aborted(thrown);
                }
                return null;
            })
            .thenCompose(response -> response == null ? resolve(isAbandoned) :
                response.verdict() != Verdict.PENDING ? CompletableFuture.completedFuture(response.ruling()) :
                await(isAbandoned));
    }

    private CompletableFuture<PartitionVerdict> await(final BooleanSupplier isAbandoned)
    {
        return StoreClient.repeat(tries -> coordinator.query(Wire.begin(Wire.OUTCOME, id), isAbandoned)
            .handle((response, thrown) ->
                thrown != null ? new PartitionVerdict(Verdict.UNKNOWN, coordinator.number) :
                response.verdict() != Verdict.PENDING || isAbandoned.getAsBoolean() ? response.ruling() : null))
            .thenCompose(ruling -> ruling.verdict() == Verdict.UNKNOWN ? resolve(isAbandoned) :
                CompletableFuture.completedFuture(ruling));
    }

    /**
     * Asks for the outcome until it is decided, and aborts a transaction that has not reached the coordinator. The
     * result is {@link Verdict#PENDING} only if the caller has stopped waiting.
     */
    CompletableFuture<PartitionVerdict> resolve(final BooleanSupplier isAbandoned)
    {
        wasInDoubt = true;
        final PartitionVerdict pending = new PartitionVerdict(Verdict.PENDING, coordinator.number);
        return StoreClient.repeat(tries -> coordinator.submit(Wire.begin(Wire.RESOLVE, id), isAbandoned)
            .thenApply(PartitionLink.Response::ruling)
            .exceptionallyCompose(thrown -> PartitionLink.isTransient(thrown) ?
                CompletableFuture.completedFuture(pending) : CompletableFuture.failedFuture(thrown))
            .thenCompose(ruling -> ruling.verdict() != Verdict.PENDING || isAbandoned.getAsBoolean() ?
                CompletableFuture.completedFuture(ruling) : client.environment.backOff(tries).thenApply(due -> null)));
    }

    /**
     * Like {@link #resolve}, but returns the public result type. If the coordinator's log was dropped and created
     * again, the new log has no record of the transaction. The outcome is then reported as unknown, not as aborted.
     */
    CompletableFuture<TransactionOutcome> outcome(final BooleanSupplier isAbandoned)
    {
        return resolve(isAbandoned).thenCompose(ruling -> switch (ruling.verdict())
        {
            case OK -> CompletableFuture.completedFuture(TransactionOutcome.COMMITTED);
            case UNKNOWN -> CompletableFuture.completedFuture(TransactionOutcome.UNKNOWN);
            case FENCED -> StoreClient
                .repeat(tries -> client.retrying(client.describe(coordinator, isAbandoned), tries, isAbandoned))
                .thenApply(found -> found.isUnused() ? TransactionOutcome.UNKNOWN : TransactionOutcome.ABORTED);
            default -> CompletableFuture.completedFuture(TransactionOutcome.ABORTED);
        });
    }

    /** Called when the client knows the outcome, so that the coordinator can delete its record. */
    void onSeen()
    {
        if (!wasInDoubt)
        {
            coordinator.onSeen(id);
        }
    }

    @Override
    public String toString()
    {
        return idOf(id, coordinator.number);
    }
}
