// SPDX-License-Identifier: Apache-2.0
package examples;

import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

import org.junit.jupiter.api.Test;

import io.synod.OrderedLog;
import io.synod.UnknownOutcomeException;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

/** The example of {@code docs/programming/errors.md}. */
class RetryExampleTest
{
    // begin retry
    static long appendAtLeastOnce(final OrderedLog log, final byte[] commandWithId)
        throws InterruptedException, ExecutionException
    {
        while (true)
        {
            try
            {
                return log.append(commandWithId).get();
            }
            catch (final ExecutionException ex)
            {
                if (!(ex.getCause() instanceof UnknownOutcomeException))
                {
                    throw ex;
                }
            }
        }
    }
    // end retry

    /** A log whose appends have these outcomes, in order. */
    private static OrderedLog logWith(final List<CompletableFuture<Long>> outcomes)
    {
        final Queue<CompletableFuture<Long>> left = new ArrayDeque<>(outcomes);
        return (OrderedLog)Proxy.newProxyInstance(
            OrderedLog.class.getClassLoader(), new Class<?>[] {OrderedLog.class}, (log, method, args) -> left.remove());
    }

    @Test
    void anUnknownOutcomeIsRetried() throws Exception
    {
        final OrderedLog log =
            logWith(List.of(failedFuture(new UnknownOutcomeException("expired")), completedFuture(7L)));
        assertEquals(7, appendAtLeastOnce(log, new byte[1]));
    }

    @Test
    void anyOtherFailureIsThrown()
    {
        final RuntimeException closed = new IllegalStateException("closed");
        final OrderedLog log = logWith(List.of(failedFuture(closed), completedFuture(7L)));
        assertSame(
            closed, assertThrows(ExecutionException.class, () -> appendAtLeastOnce(log, new byte[1])).getCause());
    }
}
