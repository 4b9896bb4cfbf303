// SPDX-License-Identifier: Apache-2.0
package io.synod.commands.bank;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import io.synod.store.KeyRange;
import io.synod.store.KeyValue;
import io.synod.transactions.AsyncTransaction;
import io.synod.transactions.AsyncTransactionReads;

/**
 * The accounts of a test bank, whose total balance never changes. An empty account has no key, so transfers create and
 * delete keys. An audit that suffers a phantom read therefore finds a wrong total.
 *
 * @param count the number of accounts.
 * @param total the money in the bank.
 */
public record Accounts(int count, long total)
{
    private static final String PREFIX = "account/";

    public static String keyOf(final int account)
    {
        return PREFIX + Integer.toString(1_000_000 + account).substring(1);
    }

    public static long numberOf(final Optional<KeyValue> found)
    {
        return found.map(key -> Long.parseLong(key.text())).orElse(0L);
    }

    /** Creates the accounts, and spreads the money evenly over them. */
    public CompletableFuture<Void> open(final AsyncTransaction tx)
    {
        for (int account = 0; account < count; account++)
        {
            set(tx, account, total / count + (account < total % count ? 1 : 0));
        }
        return CompletableFuture.completedFuture(null);
    }

    private static void set(final AsyncTransaction tx, final int account, final long balance)
    {
        if (balance == 0)
        {
            tx.delete(keyOf(account));
        }
        else
        {
            tx.put(keyOf(account), Long.toString(balance));
        }
    }

    /** Moves {@code amountLimit}, or the whole balance of {@code from} if that is less. Returns the amount moved. */
    public CompletableFuture<Long> transfer(final AsyncTransaction tx, final int from, final int to,
        final long amountLimit)
    {
        return tx.get(keyOf(from)).thenCombine(tx.get(keyOf(to)), (source, target) ->
        {
            final long amount = from == to ? 0 : Math.min(amountLimit, numberOf(source));
            if (amount > 0)
            {
                set(tx, from, numberOf(source) - amount);
                set(tx, to, numberOf(target) + amount);
            }
            return amount;
        });
    }

    /** Adds up all accounts with one range read. */
    public CompletableFuture<Long> sum(final AsyncTransactionReads tx)
    {
        return tx.list(KeyRange.prefix(PREFIX))
            .thenApply(all -> all.stream().mapToLong(account -> Long.parseLong(account.text())).sum());
    }

    public CompletableFuture<Long> sumOneByOne(final AsyncTransaction tx)
    {
        return IntStream.range(0, count).mapToObj(account -> tx.get(keyOf(account)).thenApply(Accounts::numberOf))
            .reduce((left, right) -> left.thenCombine(right, Long::sum)).orElseThrow();
    }
}
