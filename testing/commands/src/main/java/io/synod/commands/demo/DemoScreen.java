// SPDX-License-Identifier: Apache-2.0
package io.synod.commands.demo;

import java.io.PrintWriter;
import java.util.Locale;
import java.util.StringJoiner;

import picocli.CommandLine.Help.Ansi;

import io.synod.diagnosis.StatusFormat;
import io.synod.protocol.Ballot;
import io.synod.tools.data.Latencies;

/** Prints the progress of the demo: a line each second, and one for each event (in bold on a terminal). */
final class DemoScreen
{
    private final PrintWriter out;
    private long startNs;

    DemoScreen(final PrintWriter out)
    {
        this.out = out;
    }

    void start(final long nowNs)
    {
        startNs = nowNs;
    }

    void print(final String line)
    {
        out.println(line);
    }

    void event(final String what)
    {
        print(time(System.nanoTime()) + "  " + bold(what));
    }

    void line(final long nowNs, final String text)
    {
        print(time(nowNs) + "  " + text);
    }

    void tick(final long nowNs, final DemoCluster cluster, final Load load)
    {
        final StringJoiner alive = new StringJoiner(" ");
        cluster.all.forEach(member -> alive.add(member.isRunning() ? Integer.toString(member.memberId) : "-"));
        final DemoMember leader = cluster.leader();
        final Latencies latencies = load.recentLatencies;
        print(time(nowNs) + "  members " + alive + "  " + (leader == null ? "no leader          " :
            "leader " + leader.memberId + ", ballot " + Ballot.toString(leader.counter("leaderBallot"))) +
            "  sequence " + StatusFormat.number(load.ledger.lastSequence()) + "  " +
            StatusFormat.number(latencies.count()) + "/s  " + latencies.brief());
        latencies.reset();
    }

    private String time(final long nowNs)
    {
        return startNs == 0 ? "   " : String.format(Locale.ROOT, "%5.1f s", (nowNs - startNs) / 1e9);
    }

    static String bold(final String text)
    {
        return Ansi.AUTO.enabled() ? "\u001b[1m" + text + "\u001b[0m" : text;
    }
}
