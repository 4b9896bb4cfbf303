// SPDX-License-Identifier: Apache-2.0
package io.synod.rules;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Keeps the uses of Aeron's internals in one package, which is all that a new version of Aeron can break. */
final class AeronRules
{
    private static final String DRIVER_PACKAGE = "io.synod.transport.driver";
    private static final String INSTEAD = "move this code into " + DRIVER_PACKAGE + ", and call it from here";

    private static final Pattern DRIVER = Pattern.compile("\\bio\\.aeron\\.driver\\.[\\w.*]+");
    /** The benchmarks also measure Aeron without Synod, for which they start a plain driver. */
    private static final Pattern DRIVER_BEYOND_LAUNCH =
        Pattern.compile("\\bio\\.aeron\\.driver\\.(?!(MediaDriver|ThreadingMode);)[\\w.*]+");
    private static final Pattern USES_AERON = Pattern.compile("\\bio\\.aeron\\.");
    private static final Pattern REFLECTION = Pattern.compile(
        "\\b(forName|get(Declared)?(Method|Field|Constructor)s?|privateLookupIn|(try)?[sS]etAccessible)\\(");
    private static final Pattern CLASS_NAME = Pattern.compile("\"io\\.aeron\\.([a-z]+\\.)*[A-Z]\\w*");

    private AeronRules()
    {
    }

    static List<Finding> check(final SourceFile file)
    {
        final List<Finding> findings = new ArrayList<>();
        if (file.isMain() && !file.path().startsWith("transport") && !file.path().startsWith("jmh-bench/"))
        {
            findings.addAll(file.findAll(USES_AERON, "a class of Aeron, which synod-transport-relocated renames",
                "use it only in transport-aeron"));
            findings.addAll(file.findAll(file.text(), CLASS_NAME, "reflection on Aeron", INSTEAD));
        }
        else if (file.isMain() && !"module-info.java".equals(file.fileName()) &&
            !DRIVER_PACKAGE.equals(file.packageName()))
        {
            final Pattern forbidden = file.path().startsWith("jmh-bench/") ? DRIVER_BEYOND_LAUNCH : DRIVER;
            findings.addAll(file.findAll(forbidden, "a class of Aeron's driver", INSTEAD));
            findings.addAll(file.findAll(file.text(), CLASS_NAME, "reflection on Aeron", INSTEAD));
            if (USES_AERON.matcher(file.code()).find())
            {
                findings.addAll(file.findAll(REFLECTION, "reflection on Aeron", INSTEAD));
            }
        }
        return findings;
    }
}
