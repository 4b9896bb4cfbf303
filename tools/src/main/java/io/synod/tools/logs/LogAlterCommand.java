// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.logs;

import java.util.ArrayList;
import java.util.List;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import io.synod.LogInfo;
import io.synod.LogOptions;
import io.synod.NamedLogs;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.messaging.TargetRetention;
import io.synod.spi.ReservedProperties;
import io.synod.tools.cli.Exit;
import io.synod.tools.cli.LogNameOption;
import io.synod.tools.cli.LogsTool;
import io.synod.topics.format.TopicLogs;

/** Changes the options of named logs. */
@Command(
    name = "alter",
    description = {
        "Changes the retention, the replicas or the leader of a log, and prints what has changed.",
        "Options that are not given stay as they are. The members apply the change in the background. It is safe to " +
            "repeat the command. For the logs of a topic, use 'synod topic alter'."
    },
    footer = {"", LogCommand.EXIT_CODES})
final class LogAlterCommand extends LogsTool
{
    private static final String AUTO = "auto";

    @Parameters(arity = "0..1", paramLabel = "NAME", converter = LogNameOption.class, description = "The log's name.")
    private String name;

    @Option(names = "--prefix", paramLabel = "PREFIX", description = "Instead of NAME, alters all logs whose names " +
        "start with this, such as bank/ for the partitioned store bank.")
    private String prefix;

    @Mixin
    private final LogSettings settings = new LogSettings();

    @Option(names = "--leader", paramLabel = "ID|auto", description = "The member that should lead the log while it " +
        "is available. With auto, the cluster chooses again.")
    private String leader;

    @Option(names = "--allow-torn-transactions", description = "Lets you drop kafka-gateway, or recover it alone, " +
        "although a Kafka transaction may then be committed only in part. The next coordinator protects it again.")
    private boolean allowsTornTransactions;

    @Override
    public int run(final NamedLogs logs) throws InterruptedException
    {
        if ((name == null) == (prefix == null))
        {
            throw mistake("give either the NAME of a log or --prefix");
        }
        if (settings.isEmpty() && leader == null && !allowsTornTransactions)
        {
            throw mistake("give an option to change, such as --retention-age, --replicas or --leader");
        }
        // A trial run on the default options rejects invalid values before any log changes.
        change(LogOptions.defaults());

        final List<LogInfo> selected = select(logs);
        for (final LogInfo before : selected)
        {
            final LogInfo after =
                await(logs.alter(before.name(), options -> TargetRetention.apply(this::change, options)));
            final List<String> changes = new ArrayList<>(LogSettings.changes(before.options(), after.options()));
            if (allowsTornTransactions && ReservedProperties.hasDecisions(before.options()))
            {
                changes.add("can now be dropped or recovered alone");
            }
            out().println(
                "log " + before.name() + ": " + (changes.isEmpty() ? "no change" : String.join(", ", changes)));
        }
        if (!settings.isEmpty())
        {
            selected.stream().flatMap(log -> TopicLogs.owning(log).stream()).map(TopicLogs::topic).distinct()
                .forEach(topic ->
                printError("warning: the logs of the topic '" + topic + "' share their options, and " +
                "the next 'synod topic alter " + topic + "' makes them equal again"));
        }
        return Exit.OK;
    }

    private List<LogInfo> select(final NamedLogs logs) throws InterruptedException
    {
        final List<LogInfo> selected =
            name == null ? await(logs.list(prefix)) : await(logs.find(name)).stream().toList();
        if (!selected.isEmpty())
        {
            return selected;
        }
        if (name == null)
        {
            throw new SynodException(
                Reason.NO_SUCH_LOG, "no log's name starts with '" + prefix + "': see 'synod log list'");
        }
        final List<LogInfo> below = await(logs.list(name + "/"));
        final boolean isTopic = below.stream().flatMap(log -> TopicLogs.owning(log).stream())
            .anyMatch(names -> names.topic().equals(name));
        throw new SynodException(Reason.NO_SUCH_LOG, "there is no log '" + name + "': " +
            (isTopic ? "it is a topic, so use 'synod topic alter " + name + "'" :
            below.isEmpty() ? "see 'synod log list'" : "to alter the logs below it, use --prefix " + name + "/"));
    }

    private LogOptions change(final LogOptions current)
    {
        final LogOptions options =
            settings.applyTo(allowsTornTransactions ? current.withoutProperty(ReservedProperties.DECISIONS) : current);
        if (leader == null)
        {
            return options;
        }
        if (!leader.matches(AUTO + "|[0-9]{1,9}"))
        {
            throw mistake("--leader " + leader + " must be a member's id, or auto");
        }
        return AUTO.equals(leader) ? options.withoutLeader() : options.withLeader(Integer.parseInt(leader));
    }
}
