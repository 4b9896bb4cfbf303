// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.compare;

import java.nio.file.Path;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * A whole cluster and its client at full speed, all without a garbage collector and with small heaps: who allocates for
 * each command fails here. The leader may allocate a little: the JDK makes an address for each datagram that comes from
 * another sender than the one before ({@code docs/internals/benchmarks.md}).
 */
@Tag("once")
@Tag("slow")
final class NoGarbageTest
{
    private static final int WARM_UP_SECONDS = 5;
    private static final int SECONDS = 4;
    private static final double MAX_BYTES_OF_LEADER = 16;
    private static final double MAX_BYTES_OF_OTHERS = 8;
    /** Timers and datagrams cost a few megabytes at any rate. A busy machine has too few commands to share that. */
    private static final double MIN_COMMANDS = 500_000;

    @TempDir
    private Path directory;

    @Test
    void commandsLeaveNothingBehindInTheHeaps()
    {
        // The run fails if a heap is used up.
        final Result result = Fixtures.measure(directory, "throughput", "--warm-up=" + WARM_UP_SECONDS,
            "--seconds=" + SECONDS, "--jvm=-XX:+UnlockExperimentalVMOptions", "--jvm=-XX:+UseEpsilonGC",
            "--jvm=-Xms256m", "--jvm=-Xmx256m", "--jvm=-XX:+AlwaysPreTouch").all().get(0);
        final double scale = Math.min(1, result.clients().acks() / MIN_COMMANDS);
        final double leader = result.allocatedMostPerCommand() * scale;
        final double others = result.allocatedByOthersPerCommand() * scale;
        assertTrue(leader <= MAX_BYTES_OF_LEADER, () -> "one process allocated " + leader + " bytes a command");
        assertTrue(others <= MAX_BYTES_OF_OTHERS, () -> "the others allocated " + others + " bytes a command");
    }
}
