// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.load;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.bench.system.ClusterSetup;
import io.synod.bench.system.ClusterSetup.FailOver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

final class RunSpecTest
{
    @TempDir
    private Path directory;

    @Test
    void processesReadWhatWasWritten()
    {
        final RunSpec spec = new RunSpec("synod", new ClusterSetup(
            5, 10_000, directory, true, 8192, FailOver.FAST, Map.of("limits.windowSlots", "64", "a", "b=c d")));
        assertEquals(spec, RunSpec.parse(spec.toArguments("0")));
        assertEquals("synod", spec.loadContender().name());

        final Load load = Load.open(100, 12_345.5, Load.UNTIL_WARM, 4).withStopped(1);
        assertEquals(load, Load.parse(load.toLine()));

        final Histogram latencies = new Histogram(3);
        latencies.recordValueWithCount(123_456, 7);
        final ClientResult result = new ClientResult(7, 1, 2, 0.25, 3, 4, latencies, List.of(-5L, 6L));
        assertEquals(result, ClientResult.parse(result.toLine()));
        assertEquals(14, result.plus(result).latencies().getTotalCount());
    }

    @Test
    void aLoadThatCannotBeIsRefused()
    {
        assertThrows(IllegalArgumentException.class, () -> new Load(Load.Kind.WINDOW, 7, 1, 0, 0, 1, 0));
        assertThrows(IllegalArgumentException.class, () -> new Load(Load.Kind.WINDOW, 8, 0, 0, 0, 1, 0));
        assertThrows(IllegalArgumentException.class, () -> new Load(Load.Kind.OPEN, 8, 1, 0, 0, 1, 0));
        assertThrows(IllegalArgumentException.class, () -> new Load(Load.Kind.OPEN, 8, 1, 1, 0, 0, 0));
        assertThrows(IllegalArgumentException.class, () -> Load.closed(8, 0, 1).withStopped(-1));
    }
}
