// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.lag;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;

import io.synod.OrderedLog;
import io.synod.SynodException;
import io.synod.client.AdminRequests;
import io.synod.client.aeron.AdminCall;
import io.synod.failure.Reason;
import io.synod.node.NamedLog;
import io.synod.transport.client.StartFound;

/** Finds the end of a log, without blocking and without a connection for each lookup. */
public final class LogEnd
{
    private static final long REPEAT_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private LogEnd()
    {
    }

    /**
     * Asks the leader for the sequence of the next command.
     *
     * @return a future that fails with {@link TimeoutException} after the timeout.
     */
    public static CompletableFuture<Long> of(final OrderedLog log, final Duration timeout)
    {
        if (!(log instanceof NamedLog named))
        {
            return CompletableFuture.failedFuture(new SynodException(
                Reason.UNSUPPORTED, "topics need the named logs of a SynodClient or SynodNode"));
        }
        final AtomicLong end = new AtomicLong();
        final AdminCall call = new AdminCall(
            requests -> requests.ask(AdminRequests.LEADER, REPEAT_NS,
                (outbox, nonce) -> outbox.sendAskStart(nonce, StartFound.END_OF_LOG, ""), StartFound.class,
                (memberId, found) -> end.accumulateAndGet(found.sequence(), Math::max) != 0),
            client -> end.get() != 0);
        return named.call(call).orTimeout(timeout.toNanos(), TimeUnit.NANOSECONDS).thenApply(done -> end.get());
    }
}
