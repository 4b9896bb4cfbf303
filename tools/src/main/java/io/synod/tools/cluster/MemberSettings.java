// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cluster;

import java.util.HashMap;
import java.util.Map;
import java.util.Properties;

import picocli.CommandLine.Option;

import io.synod.protocol.ConfigException;
import io.synod.tools.cli.OptionSettings;

/** The options that select which member a command runs or creates, and that member's other options. */
public final class MemberSettings extends OptionSettings
{
    @Option(names = "--id", paramLabel = "ID", description = "This member's id in --members.")
    private String id;

    @Option(
        names = "--members",
        paramLabel = "ID=HOST:PORT,...",
        description = "All members with their UDP addresses. Give every member the same list.")
    private String members;

    @Option(
        names = "--dir",
        paramLabel = "DIR",
        description = "Where this member stores its data. Created if it does not exist.")
    private String directory;

    @Option(
        names = "--cluster-name",
        paramLabel = "NAME",
        description = "Separates clusters on one network. Must be the same on all members and clients. " +
            "Default: synod.")
    private String clusterName;

    /** Reads all options, including the command-specific ones in {@code others}, whose values may be null. */
    public Properties read(final Map<String, String> others)
    {
        final Map<String, String> given = new HashMap<>(others);
        given.put("memberId", id);
        given.put("members", members);
        given.put("dataDirectory", directory);
        given.put("clusterName", clusterName);
        final Properties properties = ofMember(given);
        require(properties, "memberId", "--id 0");
        require(properties, "members", "--members 0=127.0.0.1:20110,1=127.0.0.1:20120,2=127.0.0.1:20130");
        require(properties, "dataDirectory", "--dir data/0");
        return properties;
    }

    private static void require(final Properties properties, final String name, final String example)
    {
        if (properties.getProperty(name) == null)
        {
            throw new ConfigException(example.substring(0, example.indexOf(' ')) + " is missing: give it, as in " +
                example + ", or " + name + " in the options file");
        }
    }
}
