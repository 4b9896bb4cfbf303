// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

import java.util.List;

import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** No value of the store's API shares an array with the application. */
final class CallersArraysTest
{
    private static Txn txnOf(final byte[] key, final byte[] value)
    {
        return Txn.when(Condition.ofValue(KeyRange.of(key), Condition.Relation.EQUAL, value))
            .then(Op.put(key, value), Op.put("text", value), Op.delete(KeyRange.between(key, value)))
            .otherwise(Op.list(KeyRange.all().after(key).before(value)));
    }

    @Test
    void aTransactionHasTheBytesOfTheCallsThatBuiltIt()
    {
        final byte[] key = {1};
        final byte[] value = {2};
        final Txn txn = txnOf(key, value);

        key[0] = 8;
        value[0] = 9;

        assertArrayEquals(Request.of(txnOf(new byte[]{1}, new byte[]{2})), Request.of(txn));
    }

    @Test
    void aRangeCannotBeChangedThroughItsBounds()
    {
        final KeyRange range = KeyRange.prefix("a");

        range.fromKey()[0] = 9;
        range.limitKey()[0] = 9;

        assertEquals(KeyRange.prefix("a"), range);
    }

    /** Several watches get the same change, and a cache returns the same key to all its readers. */
    @Test
    void oneReaderCannotChangeWhatAnotherReads()
    {
        final KeyValue now = KeyValue.of(new byte[]{'k'}, new byte[]{'v'}, 1, 1, 1);
        final Change change = Change.between(1, null, now);

        change.keyBytes()[0] = 9;
        now.keyBytes()[0] = 9;
        now.value()[0] = 9;

        assertEquals(List.of("k", "k", "v"), List.of(change.key(), now.key(), now.text()));
    }
}
