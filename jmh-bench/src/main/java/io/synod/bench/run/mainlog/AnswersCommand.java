// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.mainlog;

import java.time.Duration;
import java.util.List;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import io.synod.bench.load.Child;
import io.synod.bench.load.Load;
import io.synod.bench.run.harness.ClusterScenario;
import io.synod.bench.synod.AnswersMain;
import io.synod.bench.synod.SynodContender;

import static io.synod.bench.run.harness.Text.header;

@Command(
    name = "answers",
    description = "Measures the latency and throughput (1,024 in flight) of appends, submits and queries from one " +
        "thread, with futures and with polling. Synod only; needs --state 1 or more, or --store.")
public final class AnswersCommand extends ClusterScenario
{
    @Option(names = "--seconds", description = "Measured seconds for each kind of request (default: ${DEFAULT-VALUE}).")
    private int seconds = 5;

    @Option(names = "--warm-up", description = "Warm-up time in seconds (default: ${DEFAULT-VALUE}).")
    private int warmUpSeconds = 5;

    @Option(names = "--payload", description = "Command size in bytes (default: ${DEFAULT-VALUE}).")
    private int payload = PAYLOAD;

    @Option(
        names = "--store",
        description = "Host a store on the members, and measure append, put, get and lock-and-release (uncontended).")
    private boolean hasStore;

    @Option(
        names = "--kinds", split = ",",
        description = "Requests to measure: append, produce (append with a stable identity), submit, " +
            "query-linearizable, query-local, polled-append, polled-query-linearizable, polled-query-local " +
            "(default: all).")
    private List<String> kinds;

    @Override
    protected void run() throws Exception
    {
        final Load load = Load.closed(payload, warmUpSeconds, seconds);
        final List<String> known = hasStore ? AnswersMain.STORE_KINDS : AnswersMain.KINDS;
        final List<String> chosen = kinds == null ? known : kinds;
        require(hasStore || options.settings().containsKey(SynodContender.STATE),
            "--state=0 must be >= 1: this benchmark needs a state machine");
        require(known.containsAll(chosen), "--kinds=" + String.join(",", chosen) + " must be among " + known);
        final Duration limit = Child.TIMEOUT.plusSeconds(2L * chosen.size() * (warmUpSeconds + seconds));
        onCluster(hasStore ? "store" : "synod", cluster ->
        {
            final Child asker =
                cluster.start(AnswersMain.class, "asker", load.toLine() + "," + String.join(",", chosen));
            output("%s", header("", "p50, us", "p99, us", "a second, 1,024 at once"));
            chosen.forEach(kind -> output("| %s%s", kind, asker.await(kind, limit)));
        });
    }
}
