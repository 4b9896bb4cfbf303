// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

import io.synod.simulation.Program;
import io.synod.simulation.ProgramHost;

import static org.junit.jupiter.api.Assertions.assertEquals;

/**
 * Puts keys until the store refuses one for want of room. That one never comes, whoever leads later. Then it deletes
 * its keys, and can put again.
 */
public final class RoomUser implements Program
{
    private static final long LIMIT = 20_000;
    /** What is under way when the limit is reached: a put of each program, and of those that have died. */
    private static final long UNDER_WAY = 10_000;
    private static final int VALUE = 1_000;
    private static final int ROUNDS = 3;

    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private ProgramHost host;
    private Store store;
    private int number;
    private int rounds;

    /** A store that is soon full. */
    public static StoreMachine newMachine()
    {
        return StoreMachine.withLimit(LIMIT);
    }

    /** Whether a store has not taken more than it may. */
    public static boolean isWithinLimit(final StoreMachine machine)
    {
        return machine.keyspace().heapBytes() < LIMIT + UNDER_WAY;
    }

    @Override
    public CompletableFuture<?> start(final ProgramHost newHost)
    {
        host = newHost;
        store = Store.on(host.log(), host.executor(), host.clock());
        // A program that is killed leaves its keys behind, and the next one with its number deletes them.
        Futures.then(store.keepHistory(VALUE), host.executor(), (nothing, thrown) -> free());
        return ended.thenRun(store::close);
    }

    private String key(final int ofNumber)
    {
        return "room" + host.number() + "/" + host.random().nextLong() + "/" + ofNumber;
    }

    private void fill()
    {
        number++;
        final String key = key(number);
        final Op put = Op.put(key, new byte[VALUE]);
        // Some programs put only in the part of a transaction that is done if the conditions do not hold.
        final Txn txn = host.number() % 2 == 0 ? Txn.of(put) : Txn.when(Condition.exists(key)).otherwise(put);
        Futures.then(store.commit(txn), host.executor(), (result, thrown) ->
        {
            final Throwable cause = thrown instanceof CompletionException ? thrown.getCause() : thrown;
            if (cause instanceof StoreException refused)
            {
                assertEquals(Refusal.NO_SPACE, refused.refusal(), refused::getMessage);
                check(key);
            }
            else
            {
                fill();
            }
        });
    }

    private void check(final String refused)
    {
        Futures.then(store.get(refused), host.executor(), (value, thrown) ->
        {
            assertEquals(Optional.empty(), thrown == null ? value : Optional.empty(), "what was refused");
            rounds++;
            free();
        });
    }

    private void free()
    {
        Futures.then(store.commit(Txn.of(Op.delete(KeyRange.prefix("room" + host.number() + "/")))), host.executor(),
            (result, thrown) ->
            {
                if (thrown != null)
                {
                    free();
                }
                else if (rounds < ROUNDS)
                {
                    fill();
                }
                else
                {
                    ended.complete(null);
                }
            });
    }
}
