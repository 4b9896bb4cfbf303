// SPDX-License-Identifier: Apache-2.0
package io.synod.rules;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.junit.jupiter.api.Assertions.assertEquals;

class SystemRulesTest
{
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        1 | node   | if ("Linux".equals(System.getProperty("os.name")))
        1 | node   | String KEY = "os.name";
        1 | node   | if (SystemUtil.isWindows())
        1 | node   | if (CURRENT == OperatingSystem.MACOS)
        1 | node   | if (File.separatorChar != SLASH)
        1 | node   | Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
        0 | node   | print(System.getProperty("os.name") + version);
        0 | node   | if (OperatingSystem.CURRENT.hasDirectIo())
        0 | system | named(System.getProperty("os.name"));
        """)
    void onlyOnePackageTellsTheSystemsApart(final int findings, final String packageName, final String line)
    {
        final SourceFile file =
            SourceFile.of("node/src/main/java/Some.java", "package io.synod." + packageName + ";\n" + line + "\n");

        assertEquals(findings, SystemRules.check(file).size());
    }
}
