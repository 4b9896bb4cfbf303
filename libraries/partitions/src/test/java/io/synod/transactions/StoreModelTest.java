// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.store.KeyRange;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Random transactions, snapshot reads and splits, compared with a sorted map. */
@Tag("once")
class StoreModelTest
{
    @Test
    void transactionsSeeTheirOwnChangesAndSnapshotsSeeNoLaterOnes()
    {
        ScriptedStore.run(Integer.getInteger("synod.seeds", 8), script ->
        {
            final Random random = script.host().random();
            final NavigableMap<String, Long> model = new TreeMap<>();
            return ScriptedStore.times(12, round -> script.store().readSnapshotAsync(reads ->
            {
                final NavigableMap<String, Long> before = new TreeMap<>(model);
                return (round % 3 == 1 ? script.store().split(keyOf(random)) : CompletableFuture.completedFuture(null))
                    .thenCompose(split -> ScriptedStore.times(5, i -> transact(script, model)))
                    .thenCompose(done -> ScriptedStore.times(10, i -> read(reads, before, random)));
            }));
        });
    }

    private static CompletableFuture<?> transact(final ScriptedStore script, final NavigableMap<String, Long> model)
    {
        final Random random = script.host().random();
        return script.store().transactAsync(tx ->
        {
            final NavigableMap<String, Long> own = new TreeMap<>(model);
            return ScriptedStore.times(1 + random.nextInt(25), i -> step(tx, own, random)).thenApply(done -> own);
        }).thenAccept(committed ->
        {
            model.clear();
            model.putAll(committed);
        });
    }

    private static CompletableFuture<?> step(
        final AsyncTransaction tx, final NavigableMap<String, Long> model, final Random random)
    {
        final String key = keyOf(random);
        final long number = random.nextInt(10) == 0 ? random.nextLong() : random.nextInt(20) - 10;
        switch (random.nextInt(12))
        {
            case 0, 1, 2 ->
            {
                tx.put(key, Long.toString(number));
                model.put(key, number);
            }
            case 3, 4, 5 ->
            {
                tx.add(key, number);
                model.merge(key, number, Long::sum);
            }
            case 6 ->
            {
                tx.delete(key);
                model.remove(key);
            }
            case 7 ->
            {
                final String limit = random.nextInt(8) == 0 ? null : (char)(key.charAt(0) + random.nextInt(5)) + "z";
                tx.delete(rangeOf(key, limit));
                within(model, key, limit).clear();
            }
            default ->
            {
                return read(tx, model, random);
            }
        }
        return CompletableFuture.completedFuture(null);
    }

    private static CompletableFuture<?> read(
        final AsyncTransactionReads reads, final NavigableMap<String, Long> model, final Random random)
    {
        final String key = keyOf(random);
        if (random.nextInt(3) == 0)
        {
            return reads.get(key).thenAccept(found ->
                assertEquals(Optional.ofNullable(model.get(key)), found.map(each -> Long.valueOf(each.text())), key));
        }
        final String from = random.nextInt(4) == 0 ? "" : key;
        final String limit = random.nextInt(4) == 0 ? null : keyOf(random);
        final int most = random.nextBoolean() ? Integer.MAX_VALUE : 1 + random.nextInt(5);
        final boolean isReverse = random.nextBoolean();
        final NavigableMap<String, Long> part = within(model, from, limit);
        final List<String> expected =
            (isReverse ? part.descendingMap() : part).entrySet().stream().limit(most).map(Object::toString).toList();
        return (isReverse ? reads.listReverse(rangeOf(from, limit), most) : reads.list(rangeOf(from, limit), most))
            .thenAccept(found -> assertEquals(expected, ScriptedStore.textOf(found), from + " to " + limit));
    }

    /** A key followed by a zero byte is its immediate successor. */
    private static String keyOf(final Random random)
    {
        return (char)('e' + random.nextInt(14)) + List.of("", "\0", "x").get(random.nextInt(3));
    }

    private static KeyRange rangeOf(final String from, final String limit)
    {
        final KeyRange rest = KeyRange.between(from.getBytes(StandardCharsets.UTF_8), null);
        return limit == null ? rest : rest.before(limit);
    }

    private static NavigableMap<String, Long> within(
        final NavigableMap<String, Long> model, final String from, final String limit)
    {
        return limit == null ? model.tailMap(from, true) :
            from.compareTo(limit) < 0 ? model.subMap(from, true, limit, false) : new TreeMap<>();
    }
}
