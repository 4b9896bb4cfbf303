// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cli;

import picocli.CommandLine.Mixin;

import io.synod.node.ClientConfig;

/** The base of the commands that connect to a running cluster. */
public abstract class ClientCommand extends ToolCommand
{
    @Mixin
    private ClusterOptions cluster = new ClusterOptions();

    private ClientConfig config;

    /** The client's configuration. The first call reads the options, and throws a ConfigException if one is wrong. */
    protected final ClientConfig config()
    {
        if (config == null)
        {
            config = cluster.toConfig();
        }
        return config;
    }

    /**
     * Probes the members, and prints why they do not respond. Prints {@code hint} instead if the probes find no cause.
     * Returns the exit code.
     */
    protected final int unreachable(final String hint)
    {
        return printError(TimeoutDiagnosis.probe(config()).causeOr(hint), Exit.UNREACHABLE);
    }
}
