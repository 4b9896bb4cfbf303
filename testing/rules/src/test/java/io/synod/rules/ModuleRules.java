// SPDX-License-Identifier: Apache-2.0
package io.synod.rules;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks the module descriptors for what the compiler cannot see: it compiles automatic modules on the class path, and
 * knows neither the API nor {@code META-INF/services}.
 */
final class ModuleRules
{
    private static final String SOURCES = "/src/main/java/";
    private static final String SERVICES = "/src/main/resources/META-INF/services/";
    /** The services of the synod command, which runs only on the class path. */
    private static final String COMMAND_SERVICES = "io.synod.tools.";
    private static final Pattern NAME = Pattern.compile("<synod.moduleName>([^<]*)<");
    private static final Pattern API = Pattern.compile("<synod.publicSources>([^<]*)<");
    private static final Pattern DECLARED_NAME = Pattern.compile("\\bmodule\\s+([\\w.]+)");
    private static final Pattern EXPORT = Pattern.compile("\\bexports\\s+([\\w.]+)\\s*(?:to\\s([^;]*))?;");
    private static final Pattern PROVIDES = Pattern.compile("\\bprovides\\s+([\\w.]+)\\s+with\\s([^;]*);");

    private final List<SourceFile> files;
    /** The pom of each published artifact, by its directory. */
    private final Map<String, String> poms = new HashMap<>();
    /** The directory of each package's artifact. */
    private final Map<String, String> owners = new HashMap<>();
    /** The names of the published modules that use each package. */
    private final Map<String, Set<String>> users = new TreeMap<>();
    private final List<Finding> findings = new ArrayList<>();

    private ModuleRules(final List<SourceFile> files)
    {
        this.files = files;
        files.stream().filter(ModuleRules::isPublishedPom)
            .forEach(pom -> poms.put(pom.path().substring(0, pom.path().lastIndexOf('/')), pom.text()));
        files.stream().filter(file -> file.isMain() && poms.containsKey(file.module())).forEach(file ->
        {
            final String name = firstOf(NAME, poms.get(file.module()));
            owners.put(file.packageName(), file.module());
            PackageRules.REFERENCE.matcher(file.code()).results()
                .forEach(used -> users.computeIfAbsent(used.group(1), key -> new TreeSet<>()).add(name));
        });
    }

    static List<Finding> check(final List<SourceFile> files)
    {
        final ModuleRules rules = new ModuleRules(files);
        files.stream().filter(SourceFile::isModuleInfo).forEach(rules::checkDescriptor);
        return rules.findings;
    }

    private static boolean isPublishedPom(final SourceFile file)
    {
        return file.path().endsWith("/pom.xml") && NAME.matcher(file.text()).find() &&
            !file.text().contains("<maven.deploy.skip>true");
    }

    private void checkDescriptor(final SourceFile descriptor)
    {
        final String pom = poms.getOrDefault(descriptor.module(), "");
        final String name = firstOf(NAME, pom);
        compare(descriptor, Set.of("module " + name), Set.of("module " + firstOf(DECLARED_NAME, descriptor.code())),
            "use synod.moduleName of the pom, which is API");

        final Set<String> api = split(firstOf(API, pom))
            .map(source -> source.substring(0, source.lastIndexOf('/')).replace('/', '.')).collect(Collectors.toSet());
        final Set<String> needed = new TreeSet<>();
        api.forEach(exported -> needed.add("exports " + exported));
        users.forEach((used, modules) ->
        {
            if (!api.contains(used) && isOwner(descriptor, used))
            {
                modules.stream().filter(user -> !user.equals(name))
                    .forEach(user -> needed.add("exports " + used + " to " + user));
            }
        });
        compare(descriptor, needed, directives(descriptor, EXPORT, "exports ", " to "),
            "export the packages of synod.publicSources, and any other package only to the modules that import it");
        compare(descriptor, providersOnClassPath(descriptor), directives(descriptor, PROVIDES, "provides ", " with "),
            "list the same providers as META-INF/services");
    }

    /** Generated packages have no sources here. They are below the name of their module. */
    private boolean isOwner(final SourceFile descriptor, final String name)
    {
        return owners.containsKey(name) ? owners.get(name).equals(descriptor.module()) :
            name.startsWith(firstOf(DECLARED_NAME, descriptor.code()) + ".");
    }

    private Set<String> providersOnClassPath(final SourceFile descriptor)
    {
        final String directory = descriptor.path().replace(SOURCES + descriptor.fileName(), SERVICES);
        return files.stream()
            .filter(file -> file.path().startsWith(directory) && !file.fileName().startsWith(COMMAND_SERVICES))
            .flatMap(file -> split(file.text().replaceAll("#.*", ""))
                .map(provider -> "provides " + file.fileName() + " with " + provider.replace('$', '.')))
            .collect(Collectors.toSet());
    }

    /** Returns the descriptor's directives of one kind, with one module or provider in each. */
    private static Set<String> directives(
        final SourceFile descriptor, final Pattern pattern, final String verb, final String preposition)
    {
        return pattern.matcher(descriptor.code()).results()
            .flatMap(found -> found.group(2) == null ? Stream.of(verb + found.group(1)) :
                split(found.group(2)).map(each -> verb + found.group(1) + preposition + each))
            .collect(Collectors.toSet());
    }

    private void compare(
        final SourceFile descriptor, final Set<String> needed, final Set<String> declared, final String instead)
    {
        needed.stream().filter(line -> !declared.contains(line)).sorted()
            .forEach(line -> findings.add(new Finding(descriptor.path(), 1, "missing: " + line, instead)));
        declared.stream().filter(line -> !needed.contains(line)).sorted()
            .forEach(line -> findings.add(new Finding(descriptor.path(), 1, "not wanted: " + line, instead)));
    }

    private static Stream<String> split(final String list)
    {
        return Stream.of(list.split("[,\\s]+")).filter(each -> !each.isEmpty());
    }

    private static String firstOf(final Pattern pattern, final String text)
    {
        return pattern.matcher(text).results().map(found -> found.group(1)).findFirst().orElse("");
    }
}
