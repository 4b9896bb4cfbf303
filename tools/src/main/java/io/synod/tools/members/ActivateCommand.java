// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.members;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import io.synod.LogInfo;
import io.synod.NamedLogs;
import io.synod.SynodException;
import io.synod.diagnosis.NamedLogsView;
import io.synod.diagnosis.VersionDiagnosis;
import io.synod.failure.Reason;
import io.synod.node.ClusterAdmin;
import io.synod.tools.cli.Exit;
import io.synod.tools.cli.LogNameOption;
import io.synod.tools.cli.LogsTool;
import io.synod.transport.client.MachineVersion;

/** Activates new versions of state machines. */
@Command(
    name = "activate",
    description = {
        "Activates the new version of a state machine, once all members run it.",
        "It is needed only with the option machineVersions=manual. Afterward, no member can be rolled back. " +
            "'synod status' and 'synod log describe' show the versions."
    },
    footer = {
        "",
        "Exit codes: 0 the newest versions are active; 1 a member has other code or does not respond; 2 usage error " +
            "or a missing right; 3 the cluster does not respond."
    })
public final class ActivateCommand extends LogsTool
{
    @Option(
        names = "--log",
        paramLabel = "NAME",
        converter = LogNameOption.class,
        description = "Activates on this named log. Default: the cluster's main log.")
    private String name;

    @Option(names = "--all", description = "Activates on the main log, and on all named logs with a state machine.")
    private boolean isAll;

    @Override
    public int run(final NamedLogs logs) throws InterruptedException
    {
        if (isAll && name != null)
        {
            throw mistake("--all and --log exclude each other");
        }
        if (name != null)
        {
            await(logs.logAsync(name));
        }
        int activated = isAll ? 0 : activate(name);
        int failed = 0;
        for (final String log : isAll ? allLogs(logs) : List.<String>of())
        {
            try
            {
                activated += activate(log);
            }
            catch (final SynodException ex)
            {
                if (log == null && ex.reason() == Reason.NOT_PERMITTED)
                {
                    throw ex;
                }
                printError((log == null ? "" : "log " + log + ": ") + ex.getMessage());
                failed++;
            }
        }
        if (activated + failed == 0)
        {
            out().println("nothing to activate: no member has a newer version than the active one");
        }
        return failed == 0 ? Exit.OK : Exit.FINDING;
    }

    /** Returns null for the main log, followed by the named logs that have a state machine. */
    private List<String> allLogs(final NamedLogs logs) throws InterruptedException
    {
        return Stream.concat(Stream.of((String)null), namesWithMachine(logs).stream()).toList();
    }

    private List<String> namesWithMachine(final NamedLogs logs) throws InterruptedException
    {
        final boolean hasNamedLogs = new NamedLogsView(client().admin().status(timeout())).isEnabled();
        return !hasNamedLogs ? List.of() : await(logs.list("")).stream()
            .filter(log -> log.options().machine().isPresent()).map(LogInfo::name).toList();
    }

    /** Activates on a named log, or for null on the main log. Returns the number of upgraded state machines. */
    private int activate(final String log) throws InterruptedException
    {
        final ClusterAdmin admin = log == null ? client().admin() : client().admin(log);
        final List<MachineVersion> activated = admin.activateVersions(timeout());
        activated.forEach(version -> out().println((log == null ? "" : "log " + log + ": ") + "version " +
            version.active() + " of " + VersionDiagnosis.nameOf(version.machine()) + " is active"));
        return activated.size();
    }

    private Duration timeout()
    {
        return Duration.ofNanos(timeoutNs());
    }
}
