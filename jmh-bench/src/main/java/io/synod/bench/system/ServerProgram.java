// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.system;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The executable of a system that does not run in a JVM.
 *
 * @param option        the option in {@link ClusterSetup#options} that names it.
 * @param usual         the default: a path, or a name to look for in {@code PATH}.
 * @param debianPackage the package that installs it.
 */
public record ServerProgram(String option, String usual, String debianPackage)
{
    public String path(final Map<String, String> options)
    {
        return options.getOrDefault(option, usual);
    }

    /** Returns an error message if the program is not installed. */
    public Optional<String> obstacle(final Map<String, String> options)
    {
        final String program = path(options);
        final Stream<Path> candidates = program.contains(File.separator) ? Stream.of(Path.of(program)) :
            Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                .map(directory -> Path.of(directory, program));
        return candidates.anyMatch(file -> Files.isRegularFile(file) && Files.isExecutable(file)) ? Optional.empty() :
            Optional.of("the program " + program + " is missing: install it (on Debian, " + debianPackage +
                "), or use --set " + option + "=PATH");
    }
}
