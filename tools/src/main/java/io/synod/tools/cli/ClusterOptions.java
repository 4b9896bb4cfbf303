// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cli;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;

import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import io.synod.node.ClientConfig;
import io.synod.options.OptionValues;
import io.synod.protocol.ConfigException;
import io.synod.transport.aeron.OwnHost;

/** The options that tell a command how to reach its cluster. */
public final class ClusterOptions
{
    @Option(
        names = "--members",
        paramLabel = "ID=HOST:PORT,...",
        description = "The members with their UDP addresses, as in their own --members.")
    private String members;

    @Option(
        names = "--cluster-name",
        paramLabel = "NAME",
        description = "The cluster's name. Default: synod.")
    private String clusterName;

    @Option(
        names = "--response-host",
        paramLabel = "HOST",
        description = "The address at which the members reach this machine. Default: detected from the route to them.")
    private String responseHost;

    @Mixin
    private OptionSettings settings = new OptionSettings();

    private static final String CLIENT_ONLY = "responseHost|maxCommandLength|times\\..*";

    /** The options from the file and the command line, not yet parsed. */
    public Properties given()
    {
        return settings.ofMember(Map.of());
    }

    /** See {@link OptionSettings#checkGatewayFlags}. */
    public void checkGatewayFlags(final OptionValues withFlags)
    {
        settings.checkGatewayFlags(withFlags);
    }

    public boolean isSetOnCommandLine(final String name)
    {
        return settings.isSetOnCommandLine(name);
    }

    /**
     * Returns the options for the member that a gateway command runs in its own process. If {@code directory} is null,
     * the options file must name the data directory.
     */
    public Properties toMember(final int id, final Path directory)
    {
        final Map<String, String> given = new HashMap<>();
        given.put("members", members);
        given.put("clusterName", clusterName);
        given.put("memberId", Integer.toString(id));
        given.put("dataDirectory", directory == null ? null : directory.toString());
        final Properties properties = settings.ofMember(given);
        if (!properties.containsKey("dataDirectory"))
        {
            throw new ConfigException("--dir is missing: the member needs a directory, as in --dir data/" + id);
        }
        requireMembers(properties);
        settings.warnIgnored(name -> name.matches(CLIENT_ONLY), "with --id: it is for clients");
        properties.keySet().removeIf(name -> ((String)name).matches(CLIENT_ONLY));
        return properties;
    }

    private static void requireMembers(final Properties properties)
    {
        if (properties.getProperty("members") == null)
        {
            throw new ConfigException("--members is missing: give the list of members, as in " +
                "--members 0=127.0.0.1:20110,1=127.0.0.1:20120,2=127.0.0.1:20130");
        }
    }

    /**
     * The client's configuration.
     *
     * @throws ConfigException if an option is wrong; the message says how to correct it.
     */
    public ClientConfig toConfig()
    {
        final Map<String, String> given = new HashMap<>();
        given.put("members", members);
        given.put("clusterName", clusterName);
        given.put("responseHost", responseHost);
        final Properties properties = settings.ofClient(given);
        requireMembers(properties);
        final ClientConfig config = ClientConfig.load(properties);
        return properties.getProperty("responseHost") == null ?
            config.withResponseHost(OwnHost.towards(config.members())) : config;
    }
}
