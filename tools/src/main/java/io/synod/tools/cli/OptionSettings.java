// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cli;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.function.Predicate;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import io.synod.node.Options;
import io.synod.options.OptionValues;
import io.synod.protocol.ConfigException;
import io.synod.transport.keys.KeyFile;

/** Reads options from a file and from the command line, which overrides the file. */
public class OptionSettings
{
    /** Options that clients and members must have in common. */
    private static final Set<String> SHARED = Set.of("members", "clusterName", "keys", "secret");
    /** The options that hold secrets, each with its environment variable. */
    private static final Map<String, String> SECRETS = Map.of("secret", "SYNOD_SECRET",
        GatewayOptions.ETCD_ROOT_PASSWORD.name(), GatewayOptions.ROOT_PASSWORD_VARIABLE,
        GatewayOptions.ZOOKEEPER_SUPER_DIGEST.name(), GatewayOptions.SUPER_DIGEST_VARIABLE);

    @Option(
        names = "--config",
        paramLabel = "FILE",
        description = "Reads options from a file with name=value in each line. Clients can use a member's file. " +
            "The command line overrides the file.")
    private Path file;

    @Option(
        names = "--keys",
        paramLabel = "FILE",
        description = "The key file, from 'synod keys'. Default: the secret in the environment variable " +
            "SYNOD_SECRET, if it is set.")
    private String keys;

    @Option(
        names = "--set",
        paramLabel = "NAME=VALUE",
        description = "Sets any option of docs/reference/options.md, as in --set timing.heartbeatInterval=20ms.")
    private Map<String, String> settings = new LinkedHashMap<>();

    @Spec
    private CommandSpec spec;

    /**
     * Returns all options that were given for a member. {@code commandLine} contains the options that have dedicated
     * flags; a null value means that the flag was not given.
     */
    public Properties ofMember(final Map<String, String> commandLine)
    {
        final Properties properties = file == null ? new Properties() : Options.read(file);
        if (properties.containsKey(GatewayOptions.ETCD_ROOT_PASSWORD.name()))
        {
            checkPrivate(GatewayOptions.ETCD_ROOT_PASSWORD.name());
        }
        return overridden(properties, commandLine);
    }

    private void checkPrivate(final String option)
    {
        try
        {
            KeyFile.checkPrivate(file, "the options file " + file + " has " + option + ", and");
        }
        catch (final IOException ex)
        {
            throw new ConfigException("the permissions of the options file " + file + " cannot be read: " + ex);
        }
    }

    /**
     * As {@link #ofMember}, for a client. If the file is that of a member, only its {@link #SHARED} options are used.
     * Options of gateways are left out.
     */
    Properties ofClient(final Map<String, String> commandLine)
    {
        final Properties properties = file == null ? new Properties() : Options.read(file);
        // Only a member's file has these options. Check dataDirectory too, because a file that all members share has no
        // memberId.
        if (properties.containsKey("memberId") || properties.containsKey("dataDirectory"))
        {
            properties.keySet().retainAll(SHARED);
        }
        final Properties ofGateways = GatewayOptions.takeFrom(overridden(properties, commandLine));
        if (!(spec.commandLine().getCommand() instanceof ServiceCommand))
        {
            warnIgnored(ofGateways::containsKey, "by this command: it is for gateways");
        }
        return properties;
    }

    boolean isSetOnCommandLine(final String name)
    {
        return settings.containsKey(name);
    }

    /** Warns about ignored {@code --set} options. A file gets no warnings, as it may serve other commands too. */
    void warnIgnored(final Predicate<String> isIgnored, final String reason)
    {
        final String command = spec.commandLine().getCommandSpec().qualifiedName();
        final PrintWriter err = spec.commandLine().getErr();
        settings.keySet().stream().filter(isIgnored)
            .forEach(name -> err.println(command + ": warning: --set " + name + " is ignored " + reason));
    }

    private Properties overridden(final Properties properties, final Map<String, String> commandLine)
    {
        SECRETS.forEach((name, variable) ->
        {
            if (settings.containsKey(name))
            {
                throw new ConfigException("--set " + name + " is not allowed, because other users can see a command " +
                    "line: set the environment variable " + variable + " instead");
            }
        });
        if (keys != null)
        {
            properties.remove("secret");
        }
        settings.forEach(properties::setProperty);
        final Map<String, String> flags = new HashMap<>(commandLine);
        flags.put("keys", keys);
        flags.forEach((name, value) ->
        {
            if (value != null)
            {
                rejectIfSet(name, "its own flag");
                properties.setProperty(name, value);
            }
        });
        return properties;
    }

    /** Rejects a gateway option that is given both with {@code --set} and with its flag. */
    public void checkGatewayFlags(final OptionValues withFlags)
    {
        GatewayOptions.all().stream().filter(option -> !withFlags.labelOf(option).equals(option.name()))
            .forEach(option -> rejectIfSet(option.name(), withFlags.labelOf(option)));
    }

    private void rejectIfSet(final String name, final String flag)
    {
        if (settings.containsKey(name))
        {
            throw new ConfigException(name + " is given twice, with --set and with " + flag + ": remove one of them");
        }
    }
}
