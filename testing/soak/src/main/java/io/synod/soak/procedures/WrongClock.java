// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.procedures;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

import io.synod.soak.cluster.Member;
import io.synod.soak.cluster.Outcome;
import io.synod.soak.rig.Rig;
import io.synod.testkit.FakeClock;

/**
 * Sets one member's clock 30 days ahead and 30 days behind, once at startup and once while it runs, and makes it lead.
 * Records with a week's retention must survive that, and the correction.
 */
final class WrongClock implements Procedure
{
    private static final Duration ERROR = Duration.ofDays(30);
    private static final int RECORDS = 100;

    @Override
    public Optional<String> unmetNeed(final Rig rig)
    {
        return clockOf(rig).isPresent() ? Optional.empty() : Optional.of("faketime");
    }

    private static Optional<FakeClock> clockOf(final Rig rig)
    {
        try
        {
            return FakeClock.create(rig.shell().directory().resolve("clock"));
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    @Override
    public void apply(final Rig rig) throws Exception
    {
        final FakeClock clock = clockOf(rig).orElseThrow();
        final String topic = rig.newName("dated");
        final String text = "a record of " + topic + ".";
        Files.writeString(rig.shell().directory().resolve("dated"), (text + "\n").repeat(RECORDS));
        final String produce = "topic produce " + topic + " --file dated --quiet --timeout 120s";
        rig.synod("topic create " + topic + " --partitions 2 --retention-age 7d");
        rig.synod(produce);

        final Member member = rig.anyMember();
        final Duration first = rig.random().nextBoolean() ? ERROR : ERROR.negated();
        member.stop();
        clock.set(first);
        member.startWith(clock);
        for (final Duration error : List.of(first, first.negated()))
        {
            clock.set(error);
            awaitFinding(rig, "member " + member.id() + " ", "30 days " + (error.isNegative() ? "behind" : "ahead"));
            rig.synod("member transfer " + member.id());
            rig.synod("member transfer " + member.id() + " --log " + topic);
            rig.synod(produce);
            rig.idle(6, 10);
        }
        clock.set(Duration.ZERO);
        rig.awaitHealthy();

        rig.await(() ->
        {
            final Outcome read = rig.cluster().synod("topic consume " + topic + " --idle 3s");
            final long count = read.output().lines().filter(line -> line.contains(text)).count();
            return count == 3 * RECORDS ? Rig.problemOf(read) : List.of(count + " of " + 3 * RECORDS + " records");
        });
        rig.synod("topic drop " + topic + " --timeout 120s");
    }

    private static void awaitFinding(final Rig rig, final String who, final String what) throws Exception
    {
        rig.await(() ->
        {
            final Outcome doctor = rig.cluster().synod("doctor --timeout 5s --pause 500ms");
            final boolean isFound = doctor.output().lines().anyMatch(line -> line.contains(who) && line.contains(what));
            return isFound && !doctor.isSuccess() ? List.of() : List.of("no finding '" + what + "': " + doctor);
        });
    }
}
