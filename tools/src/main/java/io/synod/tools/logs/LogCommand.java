// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.logs;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import io.synod.LogInfo;
import io.synod.LogOptions;
import io.synod.NamedLogs;
import io.synod.tools.cli.ClientCommand;
import io.synod.tools.cli.CommandClient;
import io.synod.tools.cli.CommandFailure;
import io.synod.tools.cli.CommandGroup;
import io.synod.tools.cli.CommandText;
import io.synod.tools.cli.Exit;
import io.synod.tools.cli.JsonLines;
import io.synod.tools.cli.LogNameOption;
import io.synod.tools.cli.TimeOption;
import io.synod.tools.restore.LogRestoreCommand;
import io.synod.tools.status.MissingParts;
import io.synod.topics.format.TopicLogs;

/** Creates, alters, lists and drops named logs. */
@Command(
    name = "log",
    description = {
        "Creates, alters, lists, recovers and drops named logs.",
        "Each named log has its own order, leader, replicas and retention. The members must run with namedLogs=true."
    },
    subcommands = {LogCommand.Create.class, LogAlterCommand.class, LogCommand.ListAll.class, LogCommand.Drop.class,
        LogDescribeCommand.class, LogRecoverCommand.class, LogRestoreCommand.class},
    footer = {
        "",
        "Example:",
        "  synod log create orders --members $M",
        "  echo hello | synod append --log orders --members $M",
        "  synod tail --log orders --members $M"
    })
public final class LogCommand extends CommandGroup
{
    static final String EXIT_CODES = "Exit codes: 0 success; 1 the cluster rejected the request; 2 usage error or a " +
        "missing right; 3 the cluster does not respond, and a change may still take effect.";

    /** A command that makes one request to the catalog. */
    @Command(footer = {"", EXIT_CODES})
    abstract static class CatalogTool extends ClientCommand
    {
        @Option(
            names = "--timeout",
            paramLabel = "TIME",
            converter = TimeOption.class,
            description = "How long to wait for the cluster. Default: 30s.")
        private long timeoutNs = TimeUnit.SECONDS.toNanos(30);

        <T> T request(final Function<NamedLogs, CompletableFuture<T>> request) throws InterruptedException
        {
            try (CommandClient connection = CommandClient.connect(config()))
            {
                return CommandFailure.await(request.apply(connection.client().logs()), config(), timeoutNs);
            }
        }
    }

    @Command(name = "create", description = "Creates a log, and waits until it has a leader.")
    static final class Create extends CatalogTool
    {
        @Parameters(
            paramLabel = "NAME",
            converter = LogNameOption.class,
            description = "Up to 200 letters, digits, '.', '_', '-' and '/', with a letter or digit at the start and " +
                "after each '/'.")
        private String name;

        @Mixin
        private final LogSettings settings = new LogSettings();

        @Option(names = "--machine", paramLabel = "KIND", description = "Runs a state machine of this kind, such as " +
            "store. Default: none.")
        private String machine;

        @Option(names = "--if-absent", description = "Succeeds without a change if the log exists with these " +
            "options.")
        private boolean mayExist;

        @Override
        public Integer call() throws InterruptedException
        {
            final LogOptions options;
            try
            {
                options = settings.applyTo(
                    machine == null ? LogOptions.defaults() : LogOptions.defaults().withMachine(machine));
            }
            catch (final IllegalArgumentException ex)
            {
                throw mistake(ex.getMessage());
            }
            final LogInfo log =
                request(logs -> mayExist ? logs.createOrFind(name, options) : logs.create(name, options));
            final List<String> unmet = settings.unmetBy(options, log.options());
            if (!unmet.isEmpty())
            {
                return printError("the log '" + name + "' exists with other options: " + String.join("; ", unmet) +
                    ". 'synod log alter' changes them, except the machine");
            }
            settings.missingReplicas(log).ifPresent(this::printError);
            out().println("log " + name + " has id " + log.id() + ", and replicas on members " + membersOf(log));
            return Exit.OK;
        }
    }

    @Command(name = "list", description = {
        "Lists the logs by name, with their members.",
        "A log is 'moving' while it gains or loses a replica. Its files are in logs/ID of each member's directory. " +
            "Topics and stores that lack a log are reported on standard error."
    })
    static final class ListAll extends CatalogTool
    {
        @Parameters(arity = "0..1", paramLabel = "PREFIX", description = "Lists only the names that start with this.")
        private String prefix = "";

        @Option(names = "--json", description = "Prints a JSON object for each log.")
        private boolean isJsonWanted;

        @Override
        public Integer call() throws InterruptedException
        {
            final Listing found = request(logs ->
                logs.list(prefix).thenCombine(MissingParts.find(logs, prefix), Listing::new));
            final List<LogInfo> all = found.logs();
            if (isJsonWanted)
            {
                JsonLines.printAll(out(), all, (json, log) ->
                {
                    json.writeStringField("name", log.name());
                    json.writeNumberField("id", log.id());
                    json.writeStringField("state", CommandText.wordOf(log.state()));
                    json.writeFieldName("members");
                    json.writeArray(log.replicas().stream().mapToInt(id -> id).toArray(), 0, log.replicas().size());
                    json.writeNumberField("replicas", log.options().replicas());
                    json.writeStringField("machine", log.options().machine().orElse(null));
                    json.writeStringField("options", log.options().toString());
                });
            }
            else if (all.isEmpty())
            {
                out().println(prefix.isEmpty() ? "there are no named logs" : "no log's name starts with this prefix");
            }
            else
            {
                final int width = all.stream().mapToInt(log -> log.name().length()).reduce(4, Math::max);
                final String row = "%-" + width + "s %6s  %-8s  %-9s  %-9s  %s%n";
                out().printf(row, "name", "id", "state", "members", "machine", "retention");
                all.forEach(log -> out().printf(row, log.name(), log.id(), CommandText.wordOf(log.state()),
                    membersOf(log), log.options().machine().orElse("-"), LogSettings.retentionOf(log.options())));
            }
            found.gaps().forEach(this::printError);
            return Exit.OK;
        }

        private record Listing(List<LogInfo> logs, List<String> gaps)
        {
        }
    }

    @Command(name = "drop", description = "Drops a log, and deletes its data on every member. This cannot be undone.")
    static final class Drop extends CatalogTool
    {
        @Parameters(paramLabel = "NAME", converter = LogNameOption.class, description = "The log's name.")
        private String name;

        @Override
        public Integer call() throws InterruptedException
        {
            request(logs -> logs.find(name).thenCompose(found -> logs.drop(name).thenApply(dropped -> found)))
                .filter(log -> !TopicLogs.isUnused(log)).flatMap(MissingParts::afterDropOf)
                .ifPresent(consequence -> printError("warning: " + consequence));
            out().println("dropped " + name);
            return Exit.OK;
        }
    }

    private static String membersOf(final LogInfo log)
    {
        return log.replicas().stream().map(String::valueOf).collect(Collectors.joining(","));
    }
}
