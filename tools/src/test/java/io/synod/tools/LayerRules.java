// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Keeps client code independent of server code, and {@code partitions} independent of a node's internals. */
final class LayerRules
{
    /** The packages of {@code node} that a client may use. Its other packages are server code. */
    private static final Pattern CLIENT_PACKAGES = Pattern.compile(
        "io\\.synod\\.(client(\\.(aeron|futures|logs|sharing))?|catalog|diagnosis|handle|options|runtime)");
    /** The client code in {@code io.synod.node}, which also has the classes that start a member. */
    private static final Pattern CLIENT_FILES = Pattern.compile(
        ".*/io/synod/node/(SynodClient|FutureLog|NamedLog|ClusterAdmin|Admin\\w+|PendingChange)\\.java");
    private static final Set<String> SERVER_MODULES = Set.of("node", "log-store");
    private static final Set<String> NODE_AND_BELOW =
        Set.of("node", "transport-aeron", "codecs", "log-store", "paxos-core");
    /** All of its public types are API. */
    private static final String NODE_API = "io.synod.node";
    /**
     * The internal types of other modules that {@code partitions} may use: shared helpers, the error policy of all
     * listeners, the validation of positions, and the parts of the store on which its state machines are built.
     */
    private static final Pattern SHARED_WITH_PARTITIONS = Pattern.compile(
        "io\\.synod\\.(support\\.\\w+|Attempts|ErrorReports|FromPosition|PartitionMarks|" +
        "store\\.(KeyFolders|engine\\.\\w+))");
    private static final Pattern TYPE = Pattern.compile("\\bio\\.synod(?:\\.[a-z]\\w*)*\\.[A-Z]\\w*");
    /** The annotation on a top-level type or a package. */
    private static final Pattern INTERNAL = Pattern.compile("(?m)^@Internal\\b");

    private LayerRules()
    {
    }

    static List<Finding> check(final List<SourceFile> mainFiles)
    {
        final Map<String, String> modules = new HashMap<>();
        mainFiles.forEach(file -> modules.put(file.packageName(), file.module()));
        final List<Finding> findings = new ArrayList<>();
        for (final SourceFile file : mainFiles)
        {
            final Matcher matcher = PackageRules.REFERENCE.matcher(file.code());
            while (matcher.find())
            {
                final String to = matcher.group(1);
                final String module = modules.getOrDefault(to, "");
                if (isClient(file) && !to.equals(file.packageName()) && isServer(to, module))
                {
                    findings.add(new Finding(file.path(), file.lineOf(matcher.start()), "client code uses " + to,
                        "move what both need to runtime, or to transport.client if messages carry it"));
                }
                if ("partitions".equals(file.module()) && NODE_AND_BELOW.contains(module) && !NODE_API.equals(to))
                {
                    findings.add(new Finding(file.path(), file.lineOf(matcher.start()), "partitions uses " + to,
                        "add what it lacks to the interfaces of io.synod, with a default"));
                }
            }
        }
        findings.addAll(internalTypesInPartitions(mainFiles));
        return findings;
    }

    private static List<Finding> internalTypesInPartitions(final List<SourceFile> mainFiles)
    {
        final Set<String> internal = mainFiles.stream()
            .filter(file -> !"partitions".equals(file.module()) && INTERNAL.matcher(file.code()).find())
            .map(file -> file.packageName() + "." + file.fileName().replace(".java", "")).collect(Collectors.toSet());
        final List<Finding> findings = new ArrayList<>();
        for (final SourceFile file : mainFiles.stream().filter(each -> "partitions".equals(each.module())).toList())
        {
            final Matcher matcher = TYPE.matcher(file.code());
            while (matcher.find())
            {
                final String type = matcher.group();
                final String packageInfo = type.substring(0, type.lastIndexOf('.')) + ".package-info";
                if ((internal.contains(type) || internal.contains(packageInfo)) &&
                    !SHARED_WITH_PARTITIONS.matcher(type).matches())
                {
                    findings.add(new Finding(file.path(), file.lineOf(matcher.start()),
                        "partitions uses the internal " + type, "use the API, or move a helper to io.synod.support"));
                }
            }
        }
        return findings;
    }

    private static boolean isClient(final SourceFile file)
    {
        return CLIENT_PACKAGES.matcher(file.packageName()).matches() || CLIENT_FILES.matcher(file.path()).matches();
    }

    private static boolean isServer(final String name, final String module)
    {
        return "io.synod.replica".equals(name) ||
            (SERVER_MODULES.contains(module) && !CLIENT_PACKAGES.matcher(name).matches());
    }
}
