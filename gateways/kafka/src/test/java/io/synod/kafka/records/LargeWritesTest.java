// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.records;

import java.lang.reflect.Proxy;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

import org.junit.jupiter.api.Test;

import io.synod.OrderedLog;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.topics.format.LargeRecord;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

final class LargeWritesTest
{
    @Test
    void aFragmentWaitsForSpaceInTheClientsQueue() throws Exception
    {
        final AtomicLong calls = new AtomicLong();
        final OrderedLog everyThirdCall = (OrderedLog)Proxy.newProxyInstance(getClass().getClassLoader(),
            new Class<?>[]{OrderedLog.class}, (proxy, method, arguments) -> calls.incrementAndGet() % 3 == 0 ?
            CompletableFuture.completedFuture(calls.get() / 3) :
            CompletableFuture.failedFuture(new SynodException(Reason.BACK_PRESSURED, "full")));
        final LargeWrites.Large large = new LargeWrites.Large(0, new byte[2500], OptionalLong.empty());
        final Batch batch =
            new Batch(-1, (short)0, 0, List.of(List.of(new byte[0])), List.of(large), 0, 0, false, false);

        final Batch stored = new LargeWrites(everyThirdCall, 1000).store(batch).get();

        assertArrayEquals(new LargeRecord(1, 0, 2500, OptionalLong.empty()).stub(), stored.entries().get(0).get(0));
    }
}
