// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run;

import java.util.List;

import org.junit.jupiter.api.Test;
import picocli.CommandLine;

import static org.junit.jupiter.api.Assertions.assertEquals;

final class JmhCommandTest
{
    @Test
    void takesWhateverJmhTakes()
    {
        final CommandLine.ParseResult parsed =
            BenchCommand.commandLine().parseArgs("jmh", "CodecBenchmark", "-wi", "3", "-prof", "gc");

        assertEquals(List.of("CodecBenchmark", "-wi", "3", "-prof", "gc"), parsed.subcommand().unmatched());
    }
}
