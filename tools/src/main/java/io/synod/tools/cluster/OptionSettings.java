// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cluster;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Properties;
import java.util.Set;

import picocli.CommandLine.Option;

import io.synod.node.Options;

/** Reads options from a file and from the command line, which overrides the file. */
class OptionSettings
{
    /** Options that clients and members must have in common. */
    private static final Set<String> SHARED = Set.of("members", "clusterName", "keys");

    @Option(
        names = "--config",
        paramLabel = "FILE",
        description = "Reads options from a file with name=value in each line; a member's file will do for clients " +
            "too. Options on the command line override it.")
    private Path file;

    @Option(
        names = "--keys",
        paramLabel = "FILE",
        description = "The keys of a cluster that has some, as 'synod keys' makes them. Default: none; then " +
            "everybody who reaches a member can do everything.")
    private String keys;

    @Option(
        names = "--set",
        paramLabel = "NAME=VALUE",
        description = "Sets one more option, by the name that it has in such a file: " +
            "--set timing.heartbeatInterval=20ms.")
    private Map<String, String> settings = new LinkedHashMap<>();

    /**
     * Returns all options that were given for a member. The map has those with a name of their own on the command line;
     * a null value means not given.
     */
    Properties ofMember(final Map<String, String> commandLine)
    {
        return overridden(file == null ? new Properties() : Options.read(file), commandLine);
    }

    /**
     * As {@link #ofMember}, for a client. If the file is that of a member, only the options that both have in common
     * are used.
     */
    Properties ofClient(final Map<String, String> commandLine)
    {
        final Properties properties = file == null ? new Properties() : Options.read(file);
        // A file that all members share has no memberId.
        if (properties.containsKey("memberId") || properties.containsKey("dataDirectory"))
        {
            properties.keySet().retainAll(SHARED);
        }
        return overridden(properties, commandLine);
    }

    private Properties overridden(final Properties properties, final Map<String, String> commandLine)
    {
        settings.forEach(properties::setProperty);
        if (keys != null)
        {
            properties.setProperty("keys", keys);
        }
        commandLine.forEach((name, value) ->
        {
            if (value != null)
            {
                properties.setProperty(name, value);
            }
        });
        return properties;
    }
}
