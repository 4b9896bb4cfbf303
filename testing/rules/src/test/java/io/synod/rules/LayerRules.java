// SPDX-License-Identifier: Apache-2.0
package io.synod.rules;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Keeps client code independent of server code, and the modules above the log independent of its internals. */
final class LayerRules
{
    /** The packages of {@code node} that a client may use. Its other packages are server code. */
    private static final Pattern CLIENT_PACKAGES =
        Pattern.compile("io\\.synod\\.(catalog|diagnosis|oldformats|options|runtime|upgrade)");
    /** The client code in {@code io.synod.node}, which also has the classes that start a member. */
    private static final Pattern CLIENT_FILES = Pattern.compile(
        ".*/io/synod/node/(SynodClient|FutureLog|NamedLog|ClusterAdmin|Admin\\w+|PendingChange)\\.java");
    private static final Set<String> SERVER_MODULES = Set.of("node", "log-store");
    private static final Set<String> LOG =
        Set.of("api", "codecs", "paxos-core", "log-store", "transport-aeron", "client", "node");
    private static final Pattern ABOVE_LOG = Pattern.compile("(libraries|gateways|integrations)/.+");
    private static final String SPI = "io.synod.spi";
    private static final Set<String> SPI_PACKAGES =
        Set.of(SPI, "io.synod.support", "io.synod.support.upgrade", "io.synod.system");
    /** How the SPI's package-info names a type or a method of another package that belongs to the SPI. */
    private static final Pattern LISTED = Pattern.compile("\\{@code ([\\w.]+)}");
    private static final Pattern TYPE = Pattern.compile("\\bio\\.synod(?:\\.[a-z]\\w*)*\\.[A-Z]\\w*");
    /** The annotation on a top-level type or a package. */
    private static final Pattern INTERNAL = Pattern.compile("(?m)^@Internal\\b");
    private static final Pattern INTERNAL_METHOD =
        Pattern.compile("(?m)^ +@Internal\\s+(?:@\\w+(?:\\([^)]*\\))?\\s+)*[^(){};=@]*?(\\w+)\\(");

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
            }
        }
        findings.addAll(internalsAboveTheLog(mainFiles));
        return findings;
    }

    static boolean isLog(final SourceFile file)
    {
        return LOG.contains(file.module());
    }

    static boolean isAboveLog(final SourceFile file)
    {
        return ABOVE_LOG.matcher(file.module()).matches();
    }

    /** A gateway's {@code command} package is a plug-in of the {@code synod} command, and may use what that may. */
    private static List<Finding> internalsAboveTheLog(final List<SourceFile> mainFiles)
    {
        final Set<String> listed = mainFiles.stream().filter(file -> file.typeName().equals(SPI + ".package-info"))
            .flatMap(file -> LISTED.matcher(file.text()).results()).map(found -> found.group(1))
            .collect(Collectors.toSet());
        final List<SourceFile> log = mainFiles.stream().filter(LayerRules::isLog).toList();
        final Set<String> marked = log.stream().filter(file -> INTERNAL.matcher(file.code()).find())
            .map(SourceFile::typeName).collect(Collectors.toSet());
        final Set<String> packages = mainFiles.stream().map(SourceFile::packageName).collect(Collectors.toSet());
        final Predicate<String> isHidden = type ->
        {
            final String name = type.substring(0, type.lastIndexOf('.'));
            // A package without sources is generated, as those of codecs are.
            return !SPI_PACKAGES.contains(name) && !listed.contains(type) &&
                (marked.contains(type) || marked.contains(name + ".package-info") || !packages.contains(name));
        };
        final List<String> methods = log.stream().filter(file -> !isHidden.test(file.typeName()))
            .flatMap(file -> INTERNAL_METHOD.matcher(file.code()).results()
            .map(found -> file.fileName().replace("java", found.group(1))))
            .filter(method -> !listed.contains(method)).toList();
        return mainFiles.stream().filter(LayerRules::isAboveLog)
            .filter(file -> !(file.module().startsWith("gateways/") && file.packageName().endsWith(".command")))
            .flatMap(file -> internalsIn(file, isHidden, methods).stream()).toList();
    }

    private static List<Finding> internalsIn(
        final SourceFile file, final Predicate<String> isHidden, final List<String> methods)
    {
        final List<Finding> findings = new ArrayList<>();
        TYPE.matcher(file.code()).results().filter(type -> isHidden.test(type.group()))
            .forEach(type -> findings.add(internalUse(file, type.start(), type.group())));
        for (final String method : methods)
        {
            final String owner = method.substring(0, method.indexOf('.'));
            final String name = method.substring(owner.length() + 1);
            // Unrelated types have methods with the same one-word names.
            if (file.code().contains(name) && (!name.matches("[a-z]+") || file.code().contains(owner)))
            {
                Pattern.compile("\\b" + name + "\\(|::" + name + "\\b").matcher(file.code()).results()
                    .forEach(use -> findings.add(internalUse(file, use.start(), method)));
            }
        }
        return findings;
    }

    private static Finding internalUse(final SourceFile file, final int offset, final String name)
    {
        return new Finding(file.path(), file.lineOf(offset), file.module() + " uses the log's internal " + name,
            "use the API, or add what it lacks to " + SPI + ", whose package-info also lists methods");
    }

    private static boolean isClient(final SourceFile file)
    {
        return "client".equals(file.module()) || CLIENT_PACKAGES.matcher(file.packageName()).matches() ||
            CLIENT_FILES.matcher(file.path()).matches();
    }

    private static boolean isServer(final String name, final String module)
    {
        return "io.synod.replica".equals(name) ||
            (SERVER_MODULES.contains(module) && !CLIENT_PACKAGES.matcher(name).matches());
    }
}
