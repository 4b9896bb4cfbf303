// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.procedures;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.LongStream;

import io.synod.soak.cluster.Member;
import io.synod.soak.cluster.Outcome;
import io.synod.soak.rig.Rig;
import io.synod.soak.workloads.NamedStore;

/**
 * Restarts a member with another state than its peers have: it skips the commands that it has missed, in the main log
 * or in a named log. The others must outvote it before it answers, and the operator then brings it back. See "Diverged
 * state machines" in docs/operating/troubleshooting.md.
 */
final class DivergeMember implements Procedure
{
    private static final Pattern SEQUENCE = Pattern.compile("\"(?:decided|last)Sequence\":(\\d+)");
    private static final int EXIT_FAULT = 127;

    @Override
    public void apply(final Rig rig) throws Exception
    {
        rig.awaitNoMoves();
        diverge(rig, false);
        rig.awaitHealthy();
        diverge(rig, true);
        rig.awaitHealthy();
        rig.awaitNoMoves();
    }

    private static void diverge(final Rig rig, final boolean isMainLog) throws Exception
    {
        final Member member = rig.anyMember();
        final Path replica = isMainLog ? member.disk().data() : member.disk().replica(rig.idOf(NamedStore.LOG));
        member.kill();
        final long first = lastSequence(rig, isMainLog) + 1;
        rig.await(() -> lastSequence(rig, isMainLog) > first + 2 ? List.of() : List.of("the log does not grow"));
        Files.write(replica.resolve("skipped"), List.of(Long.toString(first)));

        member.start();
        if (isMainLog)
        {
            member.process().expectExit();
            member.awaitExit(EXIT_FAULT);
        }
        rig.await(() ->
        {
            final Outcome doctor = rig.cluster().synod("doctor --timeout 2s --pause 500ms");
            final String found = doctor.output().replaceAll("\\s+", " ");
            return !doctor.isSuccess() && found.matches(".*member " + member.id() +
                " has (another state after|diverged by) command \\d+.*") ? List.of() : List.of(doctor.toString());
        });

        if (isMainLog)
        {
            member.disk().erase();
            member.start("--join");
            rig.synod("member replace " + member.id());
        }
        else
        {
            member.stop();
            rig.shell().require("rm", "-r", replica.toString());
            member.start();
        }
    }

    /** The last decided sequence that any running member reports. */
    private static long lastSequence(final Rig rig, final boolean isMainLog) throws Exception
    {
        final long[] last = new long[1];
        rig.await(() ->
        {
            last[0] = sequences(rig, isMainLog).max().orElse(0);
            return last[0] > 0 ? List.of() : List.of("no member reports a sequence");
        });
        return last[0];
    }

    private static LongStream sequences(final Rig rig, final boolean isMainLog) throws IOException
    {
        final String command = isMainLog ? "status" : "log describe " + NamedStore.LOG;
        return SEQUENCE.matcher(rig.cluster().synod(command + " --json").output()).results()
            .mapToLong(match -> Long.parseLong(match.group(1)));
    }
}
