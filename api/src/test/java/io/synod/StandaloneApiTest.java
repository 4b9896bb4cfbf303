// SPDX-License-Identifier: Apache-2.0
package io.synod;

import java.io.File;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;

import javax.tools.ToolProvider;

import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

@Tag("manual")
final class StandaloneApiTest
{
    @Test
    void theTutorialsStateMachineCompilesWithOnlyThisModuleAndAgrona(@TempDir final Path directory) throws Exception
    {
        final String page = Files.readString(Path.of("../docs/programming/state-machines.md"));
        final int type = page.indexOf("public class Bank implements ReplicatedStateMachine");
        final Path source = Files.writeString(directory.resolve("Bank.java"),
            page.substring(page.lastIndexOf("package bank;", type), page.indexOf("```", type)));
        final String classPath =
            locationOf(ReplicatedStateMachine.class) + File.pathSeparator + locationOf(DirectBuffer.class);

        final int exitCode = ToolProvider.getSystemJavaCompiler().run(
            null, null, null, "-proc:none", "-cp", classPath, "-d", directory.toString(), source.toString());

        assertEquals(0, exitCode, "the compiler's errors are printed above");
    }

    @Test
    void doesNotDependOnAeron()
    {
        assertThrows(ClassNotFoundException.class, () -> Class.forName("io.aeron.Aeron"));
    }

    private static Path locationOf(final Class<?> type) throws URISyntaxException
    {
        return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    }
}
