// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

import java.util.concurrent.CompletableFuture;

import io.synod.OrderedLog;

/**
 * Your client code in a {@link Simulation}. It can submit commands, inspect results, wait and time out. It runs against
 * Synod's production client code, in virtual time, while members crash and links fail.
 * <pre>{@code
 * class Counting implements Program
 * {
 *     public CompletableFuture<?> start(ProgramHost host)
 *     {
 *         return host.log().submit(increment()).thenCompose(first -> host.log().submit(increment())
 *             .thenAccept(second -> assertTrue(number(second) > number(first))));
 *     }
 * }
 * }</pre>
 * <b>Faults.</b> A program's process may be paused: none of its code runs while time advances, and then everything that
 * was due runs late. The process may also crash. Its code never runs again, its pending futures never complete, and a
 * new program is soon started in its place.
 * <p>
 * <b>Determinism.</b> All programs run on one thread, so they must not block on a future, sleep or start threads. Take
 * randomness from {@link ProgramHost#random} and time from {@link ProgramHost#clock}, and pass
 * {@link ProgramHost#executor} to the {@code Async} methods of futures.
 */
@FunctionalInterface
public interface Program
{
    /**
     * Starts the program.
     *
     * @param host provides the {@link OrderedLog}, an executor, a clock and randomness.
     * @return a future that completes when the program has finished, which terminates its process. The run fails if the
     *         future fails, or if any task or callback throws an {@link AssertionError}.
     * @throws Exception if the program cannot start. The run then fails.
     */
    CompletableFuture<?> start(ProgramHost host) throws Exception;
}
