// SPDX-License-Identifier: Apache-2.0
package io.synod.client.loop;

import java.security.SecureRandom;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

import org.agrona.concurrent.EpochClock;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemEpochClock;
import org.agrona.concurrent.SystemNanoClock;

import io.synod.support.Daemon;

/**
 * What a {@link ClientLoop} gets from outside, so that it can run in virtual time.
 *
 * @param clock      the monotonic clock.
 * @param wallClock  the clock that continues while the machine sleeps.
 * @param random     draws connection ids, seeds and tokens, on any thread.
 * @param background runs what may block, such as log lines and probes.
 * @param fault      the fault that has stopped the client's node; null while it runs, and for a remote client.
 */
public record LoopEnvironment(
    NanoClock clock, EpochClock wallClock, LongSupplier random, Executor background, Supplier<Throwable> fault)
{
    public static LoopEnvironment system(final Supplier<Throwable> fault)
    {
        return new LoopEnvironment(SystemNanoClock.INSTANCE, SystemEpochClock.INSTANCE, new SecureRandom()::nextLong,
            task -> Daemon.start("synod-client-report", task), fault);
    }
}
