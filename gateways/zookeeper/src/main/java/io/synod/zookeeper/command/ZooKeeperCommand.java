// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper.command;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import io.synod.options.OptionValues;
import io.synod.tools.GatewayMain;
import io.synod.tools.cli.GatewayOptions;
import io.synod.tools.cli.TimeOption;
import io.synod.tools.cluster.GatewayCommand;
import io.synod.tools.cluster.GatewayFlags;
import io.synod.tools.cluster.GatewayKind;

/** The command {@code synod zookeeper}, which runs a ZooKeeper gateway, with or without a member. */
@Command(
    name = "synod zookeeper",
    subcommands = ImportCommand.class,
    description = {
        "Serves ZooKeeper clients until Ctrl-C or SIGTERM.",
        "Without options it starts a one-member cluster in a temporary directory, for a first try."
    },
    footer = {
        "",
        "Examples:",
        "  synod zookeeper",
        "  zkCli.sh -server 127.0.0.1:2181 create /hello world",
        "With three members, each with its own --id, --dir and --listen:",
        "  M=0=127.0.0.1:20110,1=127.0.0.1:20120,2=127.0.0.1:20130",
        "  synod zookeeper --id 0 --members $M --dir data/0 --listen 127.0.0.1:2181",
        "An additional gateway, as a client of these members:",
        "  synod zookeeper --members $M --listen 127.0.0.1:12181",
        "",
        "All options are listed in docs/reference/options.md.",
        "",
        GatewayCommand.EXIT_CODES
    })
public final class ZooKeeperCommand extends GatewayCommand
{
    @Option(
        names = "--listen",
        paramLabel = "HOST:PORT",
        description = "The TCP address for ZooKeeper clients. Default: 127.0.0.1:2181." + LISTEN_HELP)
    private String listen;

    @Option(
        names = "--admin",
        paramLabel = "HOST:PORT",
        description = "Serves the read-only HTTP commands of ZooKeeper's admin server, as at 127.0.0.1:8080. " +
            "Default: none.")
    private String admin;

    @Option(
        names = "--max-session-timeout",
        paramLabel = "TIME",
        converter = TimeOption.class,
        description = "The upper limit of session timeouts. Set the same value on all gateways. Default: 40s.")
    private Long maxTimeoutNs;

    public ZooKeeperCommand()
    {
        super(GatewayKind.ZOOKEEPER);
    }

    /**
     * Runs the command, and exits with its exit code. The arguments are the command's options, optionally preceded by
     * {@code zookeeper}. If the first argument is {@code node}, runs {@code synod node} instead, with support for
     * {@code --zookeeper}.
     */
    public static void main(final String[] args)
    {
        GatewayMain.run("zookeeper", ZooKeeperCommand::new, args);
    }

    @Override
    protected OptionValues applyFlags(final OptionValues given)
    {
        OptionValues values = GatewayFlags.with(given, GatewayOptions.ZOOKEEPER_LISTEN, "--listen", listen);
        values = GatewayFlags.with(values, GatewayOptions.ZOOKEEPER_ADMIN, "--admin", admin);
        return GatewayFlags.with(
            values, GatewayOptions.ZOOKEEPER_MAX_SESSION_TIMEOUT, "--max-session-timeout", maxTimeoutNs);
    }

    @Override
    protected String example(final String endpoint)
    {
        return "zkCli.sh -server " + endpoint + " create /hello world";
    }
}
