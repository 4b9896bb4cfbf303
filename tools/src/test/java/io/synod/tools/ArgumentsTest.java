// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.TypeConversionException;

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

    private static Stream<OptionSpec> optionsOf(final CommandLine command)
    {
        return Stream.concat(command.getCommandSpec().options().stream(),
            command.getSubcommands().values().stream().flatMap(ArgumentsTest::optionsOf));
    }
}
