// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.failure.Reason;
import io.synod.store.KeyRange;
import io.synod.support.Futures;

import static io.synod.transactions.ScriptedStore.expectAbort;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** Conflicts, limits and failures. {@link StoreModelTest} covers the results. */
@Tag("once")
class AddsAndRangeDeletesTest
{
    private static CompletableFuture<Void> expect(final ScriptedStore script, final String... keys)
    {
        return script.store().transactAsync(tx -> tx.list(KeyRange.all(), 10))
            .thenAccept(all -> assertEquals(List.of(keys), ScriptedStore.textOf(all)));
    }

    @Test
    void addsToTheSameKeysDoNotConflict()
    {
        ScriptedStore.run(3, script ->
        {
            final AtomicInteger runs = new AtomicInteger();
            // The client learns each coordinator's time first, because a wrong estimate costs a retry.
            return script.write(tx -> tx.add("a", 0)).thenCompose(done -> script.write(tx -> tx.add("q", 0)))
                .thenCompose(done -> Futures.all(IntStream.range(0, 50).mapToObj(i -> script.write(tx ->
                {
                    runs.incrementAndGet();
                    tx.add("a", -2);
                    tx.add("q", 2);
                })).toList())).thenRun(() -> assertEquals(50, runs.get()))
                .thenCompose(done -> expect(script, "a=-100", "q=100"));
        });
    }

    @Test
    void anAddToATextAbortsTheWholeTransaction()
    {
        ScriptedStore.run(3, script -> script.write(tx -> tx.put("q", "text"))
            .thenCompose(done -> expectAbort(Reason.REJECTED, "not a decimal number", script.write(tx ->
            {
                tx.put("a", "");
                tx.add("q", 1);
            }))).thenCompose(done -> expect(script, "q=text")));
    }

    @Test
    void aRangeDeleteOfTooManyKeysDeletesNone()
    {
        ScriptedStore.run(1, script -> ScriptedStore.times(10, batch -> script.write(tx ->
            IntStream.range(0, PartitionedStore.MAX_KEYS_DELETED / 10).forEach(i -> tx.put("b" + batch + i, ""))))
            .thenCompose(done -> script.write(tx -> List.of("a", "q").forEach(key -> tx.put(key, ""))))
            .thenCompose(done ->
                expectAbort(Reason.TOO_LONG, "MAX_KEYS_DELETED", script.write(tx -> tx.delete(KeyRange.all()))))
            .thenCompose(done -> script.write(tx -> tx.delete(KeyRange.prefix("b"))))
            .thenCompose(done -> expect(script, "a=", "q=")));
    }
}
