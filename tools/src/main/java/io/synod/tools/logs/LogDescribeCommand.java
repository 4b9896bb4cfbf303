// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.logs;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

import io.synod.LogDescription;
import io.synod.NamedLogs;
import io.synod.diagnosis.VersionDiagnosis;
import io.synod.tools.cli.CommandText;
import io.synod.tools.cli.LogNameOption;

/** Shows one named log and its replicas. */
@Command(name = "describe", description = "Shows a log's options and leader, and the zone, role, size and first and " +
    "last sequence of each replica. It also works without a leader.")
final class LogDescribeCommand extends DescribeTool
{
    private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(1);

    @Parameters(paramLabel = "NAME", converter = LogNameOption.class, description = "The log's name.")
    private String name;

    @Override
    public int run(final NamedLogs logs) throws InterruptedException
    {
        final LogDescription log = await(logs.describe(name));
        final List<String> heading = new ArrayList<>(List.of(
            "log      " + name + ", id " + log.info().id() + ", " + CommandText.wordOf(log.info().state()),
            "options  " + log.info().options(),
            "leader   " + log.leader().map(leader -> "member " + leader.member()).orElse("none")));
        if (log.isInfoCurrent() && log.info().options().machine().isPresent() && log.leader().isPresent())
        {
            new VersionDiagnosis(client().admin(name).status(STATUS_TIMEOUT)).lines()
                .forEach(line -> heading.add("version  " + line));
        }
        return print(heading, List.of(log), false);
    }
}
