// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd.command;

import java.util.Map;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import io.synod.options.OptionValues;
import io.synod.tools.GatewayMain;
import io.synod.tools.cli.GatewayOptions;
import io.synod.tools.cluster.GatewayCommand;
import io.synod.tools.cluster.GatewayFlags;
import io.synod.tools.cluster.GatewayKind;

/** The flags of {@code synod etcd}. */
@Command(
    name = "synod etcd",
    subcommands = {ImportCommand.class, ExportCommand.class},
    description = {
        "Serves etcd clients until Ctrl-C or SIGTERM.",
        "Without options it starts a one-member cluster in a temporary directory, for a first try."
    },
    footer = {
        "",
        "Examples:",
        "  synod etcd",
        "  ETCDCTL_API=3 etcdctl put hello world",
        "With three members, each with its own --id, --dir and --listen:",
        "  M=0=127.0.0.1:20110,1=127.0.0.1:20120,2=127.0.0.1:20130",
        "  synod etcd --id 0 --members $M --dir data/0 --listen 127.0.0.1:2379",
        "An additional gateway, as a client of these members:",
        "  synod etcd --members $M --listen 127.0.0.1:12379",
        "",
        "All options are listed in docs/reference/options.md.",
        "",
        GatewayCommand.EXIT_CODES
    })
public final class EtcdCommand extends GatewayCommand
{
    @Option(
        names = "--listen",
        paramLabel = "HOST:PORT",
        description = "The TCP address for etcd clients, gRPC or JSON. Default: 127.0.0.1:2379." + LISTEN_HELP)
    private String listen;

    @Option(
        names = "--client-urls",
        paramLabel = "ID=URL",
        split = ",",
        description = "The members' gateway URLs, which clients get in the member list, as in " +
            "0=http://10.0.0.1:2379,1=... Default: this gateway only, if it runs a member.")
    private Map<Integer, String> clientUrls;

    public EtcdCommand()
    {
        super(GatewayKind.ETCD);
    }

    /**
     * Runs the command and exits with its exit code. The arguments are the options of {@code synod etcd}, optionally
     * preceded by the word {@code etcd}. Alternatively, they are the word {@code node} followed by the options of
     * {@code synod node}, which may include {@code --etcd}.
     */
    public static void main(final String[] args)
    {
        GatewayMain.run("etcd", EtcdCommand::new, args);
    }

    /** Runs the command in this process, with arguments as for {@link #main}. */
    public static int execute(final String... args)
    {
        return GatewayMain.execute("etcd", new EtcdCommand(), args);
    }

    @Override
    protected OptionValues applyFlags(final OptionValues given)
    {
        final OptionValues values = GatewayFlags.with(given, GatewayOptions.ETCD_LISTEN, "--listen", listen);
        return GatewayFlags.with(values, GatewayOptions.ETCD_CLIENT_URLS, "--client-urls", clientUrls);
    }

    @Override
    protected String example(final String endpoint)
    {
        return "ETCDCTL_API=3 etcdctl --endpoints " + endpoint + " put hello world";
    }
}
