// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** A cluster that this release has created goes back to an earlier one, member by member, and is upgraded again. */
@Tag("once")
@Tag("slow")
final class ReleasedDowngradeTest
{
    private static final int MEMBERS = 3;
    private static final String LOG = "orders";

    @TempDir
    private Path directory;

    private final String addresses = String.join(",", Processes.addresses(MEMBERS));
    private final Process[] members = new Process[MEMBERS];
    private final List<String> appended = new ArrayList<>();

    @ParameterizedTest
    @ValueSource(strings = {"0.3.0", "1.0.0"})
    @Timeout(value = 15, threadMode = Timeout.ThreadMode.SEPARATE_THREAD, unit = TimeUnit.MINUTES)
    void aDowngradeAndTheNextUpgradeKeepEveryCommand(final String release) throws IOException, InterruptedException
    {
        assumeTrue(Boolean.getBoolean("synod.long"), "builds two releases: only with -Dsynod.long=true");
        final String jar = ReleasedBuild.jarOf(release, directory);
        try (Processes processes = new Processes(directory))
        {
            IntStream.range(0, MEMBERS).forEach(id -> members[id] = processes.start("member" + id, null, node(id)));
            awaitHealthy();
            assertEquals(0, Processes.synod("log", "create", LOG, "--members", addresses).exitCode());
            append();
            for (int turn = 0; turn < 2 * MEMBERS; turn++)
            {
                final int id = turn % MEMBERS;
                final String name = "member" + id;
                members[id].destroy();
                processes.awaitExit(members[id], name);
                members[id] =
                    turn < MEMBERS ? processes.startWith(jar, name, node(id)) : processes.start(name, null, node(id));
                append();
                Processes.awaitDecided(addresses, appended.size());
            }
            awaitHealthy();
            assertEquals(appended, commandsIn(Processes.synod("tail", "--members", addresses)));
            assertEquals(appended, commandsIn(Processes.synod("tail", "--members", addresses, "--log", LOG)));
        }
    }

    private String[] node(final int id)
    {
        return new String[]{"node", "--id", Integer.toString(id), "--members", addresses, "--dir",
            directory.resolve("data" + id).toString(), "--set", "segmentLength=4m", "--set", "namedLogs=true"};
    }

    private void awaitHealthy()
    {
        Processes.awaitResult(run -> run.exitCode() == 0, "doctor", "--members", addresses);
    }

    private void append() throws IOException
    {
        final List<String> lines = IntStream.range(0, 100).mapToObj(i -> "order-" + (appended.size() + i)).toList();
        final String file = Files.write(directory.resolve("lines"), lines).toString();
        for (final Processes.Run run : List.of(Processes.synod("append", "--members", addresses, "--file", file),
            Processes.synod("append", "--members", addresses, "--file", file, "--log", LOG)))
        {
            assertEquals(0, run.exitCode(), run.err());
        }
        appended.addAll(lines);
    }

    private static List<String> commandsIn(final Processes.Run tail)
    {
        assertEquals(0, tail.exitCode(), tail.err());
        return tail.out().lines().map(line -> line.substring(line.indexOf("order-"))).toList();
    }
}
