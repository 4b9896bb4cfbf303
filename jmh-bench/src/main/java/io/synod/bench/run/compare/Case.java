// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.compare;

import java.util.List;

import io.synod.bench.load.Load;
import io.synod.bench.run.harness.Profile;
import io.synod.bench.system.ClusterSetup.FailOver;
import io.synod.bench.system.Contender;

/**
 * A load and the cluster settings under which every compared system runs it. Each case is one row of the report. The
 * settings have the same meaning as in {@link io.synod.bench.system.ClusterSetup}.
 *
 * @param windows unless empty, each system warms up with the load's window, and is measured with the best of these.
 */
public record Case(
    Load load, boolean isForced, int mtuLength, FailOver failOver, Profile profile, Audience audience,
    List<Integer> windows)
{
    public Case(
    final Load load, final boolean isForced, final int mtuLength, final FailOver failOver, final Profile profile)
    {
        this(load, isForced, mtuLength, failOver, profile, Audience.NONE, List.of());
    }

    public Case with(final Audience subscribers)
    {
        return new Case(load, isForced, mtuLength, failOver, profile, subscribers, windows);
    }

    Case withBestOf(final List<Integer> candidates)
    {
        return new Case(load, isForced, mtuLength, failOver, profile, audience, candidates);
    }

    /** The same case with a fixed window, and turns of the given length. */
    Case at(final int window, final int seconds)
    {
        final Load fixed =
            new Load(load.kind(), load.payload(), window, load.rate(), load.warmUpSeconds(), seconds, load.stopped());
        return new Case(fixed, isForced, mtuLength, failOver, profile, audience, List.of());
    }

    /** Whether this case belongs to the comparison of broadcasts. One of those has no subscribers. */
    boolean isBroadcast()
    {
        return load.kind() == Load.Kind.PACED || audience.isReplay();
    }

    /** Whether this case can run on the cluster that has just run the previous one. */
    boolean canFollow(final Case previous)
    {
        return load.waitsUntilWarm() && !disturbsMembers() && !previous.disturbsMembers() &&
            profile == previous.profile && isForced == previous.isForced && mtuLength == previous.mtuLength &&
            failOver == previous.failOver;
    }

    /** Whether this case kills or suspends members, so that each turn needs a new cluster. */
    boolean disturbsMembers()
    {
        return load.kind() == Load.Kind.FAIL_OVER || load.stopped() > 0;
    }

    boolean suits(final Contender contender)
    {
        return (!disturbsMembers() || contender.survivesItsLeader()) &&
            (!contender.takesOneAtATime() || load.window() == 1) &&
            (failOver != FailOver.EQUAL || contender.hasEqualTimeouts()) &&
            (!isBroadcast() || contender.hasSubscribers()) && (!audience.isReplay() || contender.canReplay()) &&
            (!profile.hasCredentials() || "synod".equals(contender.name()));
    }

    String describe()
    {
        if (isBroadcast())
        {
            return profile.label + ", " + (audience.isReplay() ? "" : load.describe() + ", ") + audience.describe();
        }
        if (!windows.isEmpty())
        {
            return profile.label + ", " + load.payload() + " B, best window";
        }
        final String timeouts = switch (failOver)
        {
            case DEFAULT -> "";
            case FAST -> ", fast";
            case EQUAL -> ", equal timeouts";
        };
        return profile == Profile.CUSTOM ?
            load.describe() + (isForced ? ", fsync" : "") + timeouts :
            profile.label + ", " + load.describe() + timeouts;
    }
}
