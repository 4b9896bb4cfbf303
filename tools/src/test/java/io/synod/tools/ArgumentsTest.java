// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.TypeConversionException;

import io.synod.tools.cli.Exit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** An argument means what was typed, or is refused. */
final class ArgumentsTest
{
    @TempDir
    private Path directory;

    @Test
    void anArgumentThatStartsWithAnAtSignIsText() throws IOException
    {
        for (final String text : List.of("@" + Files.writeString(directory.resolve("alice"), "hello"), "@@system"))
        {
            final ParseResult parsed = SynodCommand.commandLine("append").parseArgs("append", "--subject", text);
            assertEquals(text, parsed.subcommand().matchedOptionValue("--subject", ""));
        }
    }

    @Test
    void noCommandTakesATimeWithoutAUnit()
    {
        final List<OptionSpec> times = optionsOf(SynodCommand.commandLine())
            .filter(option -> "TIME".equals(option.paramLabel()) && option.converters().length > 0).toList();
        assertTrue(times.size() > 30, times::toString);
        for (final OptionSpec option : times)
        {
            final ITypeConverter<?> converter = option.converters()[0];
            assertThrows(TypeConversionException.class, () -> converter.convert("30"), option::toString);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        node --set retention.age=30d --set zone=a --set retention.age=2s | --set retention.age is given twice
        node --client-urls 0=http://a,0=http://b                         | --client-urls 0 is given twice
        topic create t --partitions 1 --compaction a=1 --compaction a=2  | --compaction a is given twice
        node --dir a --dir b                                             | should be specified only once
        status --set clusterName=a --cluster-name b                      | clusterName is given twice
        status --set keys=a --keys b                                     | keys is given twice
        node --id 0 --dir d --set etcd.listen=127.0.0.1:1 --etcd 127.0.0.1:2 | with --set and with --etcd
        node --id 0 --dir d --set etcd.clientUrls=0=http://a,0=http://b  | has two URLs for member 0
        """)
    void anOptionIsGivenOnce(final String command, final String message)
    {
        final Processes.Run run = Processes.synod((command + " --members 0=127.0.0.1:1").split(" "));
        assertTrue(run.exitCode() == Exit.USAGE && run.err().contains(message), run::toString);
    }

    private static Stream<OptionSpec> optionsOf(final CommandLine command)
    {
        return Stream.concat(command.getCommandSpec().options().stream(),
            command.getSubcommands().values().stream().flatMap(ArgumentsTest::optionsOf));
    }
}
