// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.logs;

import java.util.List;

import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

import io.synod.LogDescription;
import io.synod.NamedLogs;
import io.synod.tools.cli.CommandText;
import io.synod.tools.cli.LogNameOption;

/** Shows one named log and its replicas. */
@Command(name = "describe", description = "Shows a log's options and leader, and the zone, role, size and first and " +
    "last sequence of each replica. It also works without a leader.")
final class LogDescribeCommand extends DescribeTool
{
    @Parameters(paramLabel = "NAME", converter = LogNameOption.class, description = "The log's name.")
    private String name;

    @Override
    public int run(final NamedLogs logs) throws InterruptedException
    {
        final LogDescription log = await(logs.describe(name));
        return print(List.of(
            "log      " + name + ", id " + log.info().id() + ", " + CommandText.wordOf(log.info().state()),
            "options  " + log.info().options(),
            "leader   " + log.leader().map(leader -> "member " + leader.member()).orElse("none")), List.of(log), false);
    }
}
