// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** For calls that a gateway refuses if the members are slow to answer it, by timeouts that cannot be configured. */
final class Stalls
{
    /** The shortest of those timeouts, in {@link ClusterView}. */
    private static final long TIMEOUT_NS = TimeUnit.MILLISECONDS.toNanos(700);
    private static final int ATTEMPTS = 4;

    private Stalls()
    {
    }

    /** Asks again only after a refusal that has taken long enough to be due to a stall. */
    static <T> T outlast(final Callable<T> call, final Predicate<T> isRefusal) throws Exception
    {
        for (int attempt = 1; ; attempt++)
        {
            final long startNs = System.nanoTime();
            final T answer = call.call();
            if (!isRefusal.test(answer) || System.nanoTime() - startNs < TIMEOUT_NS || attempt == ATTEMPTS)
            {
                return answer;
            }
        }
    }
}
