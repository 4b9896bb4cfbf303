// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.data;

import java.time.Duration;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.concurrent.TimeUnit;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import io.synod.diagnosis.StatusFormat;
import io.synod.node.ClientConfig;
import io.synod.node.ClusterAdmin;
import io.synod.node.ClusterAdmin.NamedPosition;
import io.synod.tools.cli.ClientCommand;
import io.synod.tools.cli.Exit;
import io.synod.tools.cli.JsonLines;
import io.synod.tools.cli.LogChoice;
import io.synod.tools.cli.TimeOption;
import io.synod.tools.cli.TimeoutDiagnosis;
import io.synod.transport.aeron.Credentials;

/** Lists, removes and reassigns named subscriptions. */
@Command(
    name = "subscriptions",
    description = {
        "Lists the named subscriptions, with the position and the lag of each.",
        "'remove NAME' removes an unused subscription, so that the log is no longer retained for it. If an " +
            "application still reads under that name, the name is created again when its position is next saved.",
        "'assign NAME CLIENT' makes CLIENT the owner of a subscription and keeps its position. CLIENT is the name " +
            "given to 'synod keys client', or '(cluster)' for the cluster's key file."
    },
    footer = {
        "",
        "Columns:",
        "  name    name of the subscription",
        "  next    sequence of the next command that it will read",
        "  behind  number of commands that it has not read yet",
        "  saved   time since its position was last saved",
        "",
        "Rights: listing needs read. Removing needs administer, or read for the owner. Assigning needs administer.",
        "",
        "Example:",
        "  synod subscriptions remove billing --members $M",
        "",
        "Exit codes: 0 success; 1 no subscription has this name, or the leader's release cannot list them; 2 wrong " +
            "usage or a missing right; 3 no leader responds."
    })
public final class SubscriptionsCommand extends ClientCommand
{
    private static final String ROW = "%-24s %14s %14s  %s";

    @Parameters(
        arity = "0..3",
        paramLabel = "ACTION",
        description = "'remove NAME' or 'assign NAME CLIENT'. Without an action, all subscriptions are listed.")
    private List<String> arguments = List.of();

    @Mixin
    private LogChoice log = new LogChoice();

    @Option(names = "--json", description = "Prints a JSON object for each subscription.")
    private boolean isJsonWanted;

    @Option(
        names = "--timeout",
        paramLabel = "TIME",
        converter = TimeOption.class,
        description = "How long to wait for the leader, for example 500ms. Default: 10s.")
    private long timeoutNs = TimeUnit.SECONDS.toNanos(10);

    @Override
    public Integer call() throws InterruptedException
    {
        if (!arguments.isEmpty() && !isAction("remove", 1) && !isAction("assign", 2))
        {
            throw mistake("'" + String.join(" ", arguments) +
                "' must be 'remove NAME', 'assign NAME CLIENT', or nothing for a list");
        }
        if (!arguments.isEmpty())
        {
            warnIgnored("with '" + arguments.get(0) + "': only the list is printed as JSON", "--json");
        }
        final ClientConfig config = config();
        final Duration timeout = Duration.ofNanos(timeoutNs);
        try (LogChoice.Admin open = log.openAdmin(config, timeoutNs))
        {
            final ClusterAdmin admin = open.admin();
            if (isAction("assign", 2))
            {
                return assign(admin, arguments.get(1), arguments.get(2));
            }
            if (isAction("remove", 1) && !Credentials.party(config.transport()).mayReadLog())
            {
                // These credentials lack the right to list subscriptions, so skip the check that the name exists.
                return remove(admin, arguments.get(1));
            }
            final List<NamedPosition> all;
            try
            {
                all = admin.subscriptions(timeout).orElse(null);
            }
            catch (final IllegalStateException cannotList)
            {
                return arguments.isEmpty() ? printError(cannotList.getMessage()) : remove(admin, arguments.get(1));
            }
            if (all == null)
            {
                return giveUp(admin, "no leader of " + config.members() + " answers; run 'synod doctor'");
            }
            if (arguments.isEmpty())
            {
                return print(all);
            }
            return all.stream().anyMatch(position -> position.name().equals(arguments.get(1))) ?
                remove(admin, arguments.get(1)) : unknown(arguments.get(1));
        }
    }

    private boolean isAction(final String action, final int count)
    {
        return arguments.size() == 1 + count && action.equals(arguments.get(0));
    }

    private int print(final List<NamedPosition> all)
    {
        if (isJsonWanted)
        {
            JsonLines.printAll(out(), all, (json, position) ->
            {
                json.writeStringField("name", position.name());
                json.writeNumberField("nextSequence", position.nextSequence());
                json.writeNumberField("behind", position.behind());
                json.writeNumberField("savedAgoNs", position.savedAgo().toNanos());
            });
        }
        else if (all.isEmpty())
        {
            out().println("there are no named subscriptions");
        }
        else
        {
            out().println(String.format(ROW, "name", "next", "behind", "saved"));
            all.forEach(position -> out().println(String.format(ROW, position.name(),
                StatusFormat.number(position.nextSequence()), StatusFormat.number(position.behind()),
                StatusFormat.duration(Math.max(0, position.savedAgo().toSeconds())) + " ago")));
        }
        return Exit.OK;
    }

    private int remove(final ClusterAdmin admin, final String name) throws InterruptedException
    {
        if (!admin.removeSubscription(name, Duration.ofNanos(timeoutNs)))
        {
            return giveUp(admin, "no leader has confirmed the removal; run this again");
        }
        out().println("removed " + name);
        return Exit.OK;
    }

    private int assign(final ClusterAdmin admin, final String name, final String client) throws InterruptedException
    {
        try
        {
            if (!admin.assignSubscription(name, client, Duration.ofNanos(timeoutNs)))
            {
                return giveUp(admin, "no leader has confirmed the change; check with 'synod status' that there is a " +
                    "leader, and run this again");
            }
        }
        catch (final NoSuchElementException ex)
        {
            return unknown(name);
        }
        out().println("assigned " + name + " to " + client);
        return Exit.OK;
    }

    private int giveUp(final ClusterAdmin admin, final String hint)
    {
        return printError(TimeoutDiagnosis.probe(admin.config()).causeOr(hint), Exit.UNREACHABLE);
    }

    private int unknown(final String name)
    {
        return printError("there is no subscription '" + name + "'; 'synod subscriptions' lists them");
    }
}
