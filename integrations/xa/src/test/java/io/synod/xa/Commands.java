// SPDX-License-Identifier: Apache-2.0
package io.synod.xa;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;

import picocli.CommandLine;

import io.synod.tools.SynodCommand;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The exit code and output of the synod command, run in this JVM. */
record Commands(int exitCode, String output)
{
    static Commands synod(final String members, final String... words) throws Exception
    {
        final List<String> args = new ArrayList<>(List.of(words));
        args.addAll(List.of("--members", members));
        if (List.of("xa", "backup").contains(words[0]))
        {
            args.addAll(List.of("--timeout", "120s"));
        }
        // Without its own process the command could not exit.
        final Method create = SynodCommand.class.getDeclaredMethod("commandLine", String[].class);
        create.setAccessible(true);
        final String[] all = args.toArray(String[]::new);
        final StringWriter output = new StringWriter();
        final int exitCode = ((CommandLine)create.invoke(null, (Object)all))
            .setOut(new PrintWriter(output, true)).setErr(new PrintWriter(output, true)).execute(all);
        return new Commands(exitCode, output.toString());
    }

    void check(final int expectedCode, final String... parts)
    {
        assertEquals(expectedCode, exitCode, output);
        for (final String part : parts)
        {
            assertTrue(output.contains(part), () -> "'" + part + "' is not in: " + output);
        }
    }
}
