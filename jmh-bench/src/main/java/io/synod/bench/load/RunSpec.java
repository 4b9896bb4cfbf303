// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.load;

import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.synod.bench.system.ClusterSetup;
import io.synod.bench.system.ClusterSetup.FailOver;
import io.synod.bench.system.Contender;

/**
 * Describes a benchmark's cluster to each of its member and client processes. It is passed on the command line, after a
 * first argument that is specific to the process.
 */
public record RunSpec(String contender, ClusterSetup setup)
{
    private static final int FIRST_OPTION = 8;

    public String[] toArguments(final String own)
    {
        return Stream.concat(
            Stream.of(own, contender, setup.members(), setup.firstPort(), setup.directory(), setup.isForced(),
                setup.mtuLength(), setup.failOver()),
            setup.options().entrySet().stream()).map(Object::toString).toArray(String[]::new);
    }

    /** Parses the result of {@link #toArguments}. */
    public static RunSpec parse(final String[] args)
    {
        final Map<String, String> options = Stream.of(args).skip(FIRST_OPTION).map(option -> option.split("=", 2))
            .collect(Collectors.toMap(option -> option[0], option -> option[1]));
        return new RunSpec(args[1], new ClusterSetup(
            Integer.parseInt(args[2]), Integer.parseInt(args[3]), Path.of(args[4]), Boolean.parseBoolean(args[5]),
            Integer.parseInt(args[6]), FailOver.valueOf(args[7]), options));
    }

    /** Loads the contender from this process's class path. */
    public Contender loadContender()
    {
        return Contender.find(contender, RunSpec.class.getClassLoader())
            .orElseThrow(() -> new IllegalArgumentException("there is no contender " + contender));
    }
}
