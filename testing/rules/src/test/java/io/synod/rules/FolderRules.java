// SPDX-License-Identifier: Apache-2.0
package io.synod.rules;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Keeps the main code of each top-level folder from importing a folder that builds on it. */
final class FolderRules
{
    /** A folder may import only those before it. */
    private static final List<String> ORDER = List.of("api", "codecs", "paxos-core", "log-store", "transport-aeron",
        "client", "node", "libraries", "integrations", "tools", "gateways", "testing", "jmh-bench");

    private FolderRules()
    {
    }

    static List<Finding> check(final List<SourceFile> files)
    {
        final List<SourceFile> mainFiles = files.stream().filter(SourceFile::isMain).toList();
        final Map<String, String> folders = new HashMap<>();
        mainFiles.forEach(file -> folders.put(file.packageName(), folderOf(file)));
        final List<Finding> findings = new ArrayList<>();
        for (final SourceFile file : mainFiles)
        {
            final String from = folderOf(file);
            if (!ORDER.contains(from))
            {
                findings.add(new Finding(file.path(), 1, "main code in an unknown folder: " + from,
                    "move the module into one of " + ORDER));
                continue;
            }
            PackageRules.REFERENCE.matcher(file.code()).results().forEach(used ->
            {
                final String to = folders.getOrDefault(used.group(1), from);
                if (ORDER.indexOf(to) > ORDER.indexOf(from))
                {
                    findings.add(new Finding(file.path(), file.lineOf(used.start()),
                        from + " imports from " + to + ", which builds on it: " + used.group(1),
                        "move the code that needs it up, or let " + to + " provide a service of " + from));
                }
            });
        }
        return findings;
    }

    private static String folderOf(final SourceFile file)
    {
        return file.module().split("/", 2)[0];
    }
}
