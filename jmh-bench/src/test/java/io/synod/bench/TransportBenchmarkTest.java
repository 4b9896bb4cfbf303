// SPDX-License-Identifier: Apache-2.0
package io.synod.bench;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** The suite is not run by the build, so this keeps the benchmark in step with the transport. */
@EnabledOnOs(OS.LINUX)
@Tag("once")
@Tag("slow")
final class TransportBenchmarkTest
{
    @ParameterizedTest
    @CsvSource({"NONE, false", "BOTH, true"})
    void oneInvocationMovesTheBytesThatItsScoreIsDividedBy(
        final TransportBenchmark.Offload offload, final boolean hasCredentials) throws Exception
    {
        final TransportBenchmark benchmark = new TransportBenchmark();
        benchmark.offload = offload;
        benchmark.hasCredentials = hasCredentials;
        benchmark.connect();
        try
        {
            final long before = benchmark.transfer();
            assertEquals(128 << 10, benchmark.transfer() - before);
        }
        finally
        {
            benchmark.close();
        }
    }
}
