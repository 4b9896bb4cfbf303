// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions.partition;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import io.synod.store.engine.Keyspace;
import io.synod.support.FieldWriter;
import io.synod.transactions.protocol.Stamp;
import io.synod.transactions.protocol.TxnPart;
import io.synod.transactions.protocol.Wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

final class PartitionLimitTest
{
    private final PartitionLimit limit =
        new PartitionLimit(new Keyspace(), Wire.prefixOf("bank"), PartitionKind.DEFAULT_HISTORY, new CommitTrail());
    private final List<String> audit = new ArrayList<>();

    private static FieldWriter commit(final int... partitions)
    {
        final Stamp stamp = new Stamp(1, 2, 3);
        final FieldWriter out = Wire.begin(Wire.COMMIT, stamp);
        stamp.write(out);
        return out.writeAll(List.of(stamp), Stamp::write).writeAll(
            IntStream.of(partitions).mapToObj(each -> new TxnPart(each, List.of(), List.of())).toList(),
            TxnPart::write);
    }

    private int logged(final Predicate<String> targets, final FieldWriter command)
    {
        final byte[] bytes = command.toBytes();
        return limit.authorizeTargets(targets, new UnsafeBuffer(bytes), 0, bytes.length, audit::add).getByte(0);
    }

    @Test
    void aCoordinatorPassesNothingOnBeyondTheClientsGrants()
    {
        final Predicate<String> two = List.of("bank/partition-0", "bank/partition-2")::contains;
        assertEquals(Wire.COMMIT, logged(two, commit(0, 2)));
        assertEquals(Wire.FORBIDDEN, logged(two, commit(0, 1, 2)));
        assertEquals(Wire.FORBIDDEN, logged(two, Wire.begin(Wire.COMMIT)));
        assertEquals(Wire.FORBIDDEN, logged(two, Wire.begin(Wire.SPLIT)));
        assertTrue(audit.get(0).contains("--grant append,read=bank/partition-"), audit::toString);

        final Predicate<String> all = log -> log.startsWith("bank/");
        assertEquals(Wire.COMMIT, logged(all, commit(0, 1, 2)));
        assertEquals(Wire.SPLIT, logged(all, Wire.begin(Wire.SPLIT)));
    }
}
