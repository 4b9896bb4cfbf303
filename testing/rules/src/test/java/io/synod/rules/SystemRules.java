// SPDX-License-Identifier: Apache-2.0
package io.synod.rules;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Keeps what differs between operating systems in one package. */
final class SystemRules
{
    private static final String PACKAGE = "io.synod.system";
    /** The name may be printed: it is then concatenated, or in a list of properties. */
    private static final Pattern NAME_TEST = Pattern.compile("\\(\\s*\"os\\.name\"(?!\\) \\+)|=\\s*\"os\\.name\"" +
        "|\\b(isLinux|isWindows|isMac|isOsx|osName)\\(|\\bOperatingSystem\\.(LINUX|MACOS|WINDOWS)\\b" +
        "|\\bcase (LINUX|MACOS|WINDOWS)\\b|\\bFile\\.separatorChar [!=]=");
    private static final Pattern RENAME = Pattern.compile("\\bATOMIC_MOVE\\b");

    private SystemRules()
    {
    }

    static List<Finding> check(final SourceFile file)
    {
        final List<Finding> findings = new ArrayList<>();
        if (file.isMain() && !PACKAGE.equals(file.packageName()))
        {
            findings.addAll(file.findAll(file.text(), NAME_TEST, "a test of the system's name",
                "ask OperatingSystem.CURRENT for the ability that this code needs"));
            if (LayerRules.isLog(file) || LayerRules.isAboveLog(file))
            {
                findings.addAll(file.findAll(RENAME, "a rename that a reader of the file can make fail on Windows",
                    "use PortableFiles.rename"));
            }
        }
        return findings;
    }
}
