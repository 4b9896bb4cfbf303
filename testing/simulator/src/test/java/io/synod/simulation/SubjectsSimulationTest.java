// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.Append;
import io.synod.Codec;
import io.synod.ConflictException;
import io.synod.Listener;
import io.synod.LogOptions;
import io.synod.OrderedLog;
import io.synod.Start;
import io.synod.SynodException;
import io.synod.testkit.LongForm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

/** Programs that take turns with conditional appends, in each kind of simulation for users. */
@Tag("long-simulator")
@Tag("once")
class SubjectsSimulationTest
{
    private static final int ROUNDS = 12;

    private int wins;
    private int conflicts;

    /** Appends pairs, each only if its first subject is as this program last saw it. */
    private CompletableFuture<Void> race(final OrderedLog log, final long seen, final int left)
    {
        if (left == 0)
        {
            return CompletableFuture.completedFuture(null);
        }
        final Append pair = Append.all(List.of(
            Append.to("turn", Long.toString(seen), Codec.utf8()).unlessSubjectAfter(seen),
            Append.to("noise", new byte[1])));
        return log.publishAsync(pair).handle((sequence, failure) ->
        {
            if (SynodException.failureOf(failure).orElse(null) instanceof ConflictException conflict)
            {
                conflicts++;
                assertTrue(conflict.sequence() > seen);
                return conflict.sequence();
            }
            wins += failure == null ? 1 : 0;
            return failure == null ? sequence : seen;
        }).thenCompose(next -> race(log, next, left - 1));
    }

    /** Each turn that a filtered listener gets must name the previous one. */
    private static CompletableFuture<?> readChain(final LogsHost host)
    {
        final OrderedLog log = host.logs().log("game");
        final long[] previous = new long[1];
        final Listener listener = log.allowGaps(gap -> fail("no retention")).filter("turn").listen(
            Start.sequence(1), Codec.utf8(), each ->
        {
            assertEquals("turn " + previous[0], each.subject() + " " + each.value());
            assertFalse(log.isOwn(each.sessionId()));
            previous[0] = each.sequence();
        });
        return awaitEnd(host, listener).thenRun(() -> assertEquals(host.lastSequence("game") - 1, previous[0]));
    }

    private static CompletableFuture<Void> awaitEnd(final LogsHost host, final Listener listener)
    {
        return listener.lag().thenCompose(lag -> lag == 0 ? CompletableFuture.completedFuture(null) :
            host.after(Duration.ofMillis(20)).thenCompose(later -> awaitEnd(host, listener)));
    }

    private LogsSimulation game()
    {
        return Simulation.ofLogs().log("game", LogOptions.defaults())
            .programs(3, host -> race(host.logs().log("game"), 0, ROUNDS));
    }

    @Test
    void onNamedLogs()
    {
        game().atEnd(SubjectsSimulationTest::readChain).run(Seeds.first(LongForm.count(2, 100)));
        assertTrue(wins > 0 && conflicts > 0);
    }

    @Test
    void withoutConsensus()
    {
        game().withoutConsensus().run(Seeds.first(5));
        assertTrue(wins > 0 && conflicts > 0);
    }

    @Test
    void withAStateMachineWhoseResultsFollowRejections()
    {
        Simulation.of(Counter::new).programs(3, () -> host -> CompletableFuture.allOf(
            race(host.log(), 0, ROUNDS),
            host.log().submit(new byte[1]).thenCompose(count -> host.log().submit(new byte[2]))
            .exceptionally(ex -> null)))
            .run(Seeds.first(LongForm.count(10, 1000)));
        assertTrue(wins > 0 && conflicts > 0);
    }
}
