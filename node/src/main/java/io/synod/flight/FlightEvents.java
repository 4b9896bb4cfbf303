// SPDX-License-Identifier: Apache-2.0
package io.synod.flight;

import java.util.concurrent.TimeUnit;

import jdk.jfr.Category;
import jdk.jfr.Event;
import jdk.jfr.Label;
import jdk.jfr.Name;
import jdk.jfr.StackTrace;
import jdk.jfr.Timespan;

/**
 * Events for JDK Flight Recorder, beside those of the JVM: what has happened to a member when it was slow. Does nothing
 * in a Java runtime without the module {@code jdk.jfr}.
 */
@SuppressWarnings("UnusedVariable") // Flight Recorder reads them.
public final class FlightEvents
{
    /** A force of the disk that takes this long is an event. */
    public static final long SLOW_FORCE_NS = TimeUnit.MILLISECONDS.toNanos(20);

    private static final boolean IS_THERE = ModuleLayer.boot().findModule("jdk.jfr").isPresent();

    private FlightEvents()
    {
    }

    /** The leader has changed, in the words of the log. */
    public static void leaderChanged(final int memberId, final String what)
    {
        if (IS_THERE)
        {
            final LeaderChange event = new LeaderChange();
            event.memberId = memberId;
            event.what = what;
            event.commit();
        }
    }

    /** The replica's thread or its disk stands still. */
    public static void stalled(final String cause)
    {
        if (IS_THERE)
        {
            final Stall event = new Stall();
            event.cause = cause;
            event.commit();
        }
    }

    /** The journal was forced to the disk. */
    public static void forced(final long ns)
    {
        if (IS_THERE && ns >= SLOW_FORCE_NS)
        {
            final SlowForce event = new SlowForce();
            event.took = ns;
            event.commit();
        }
    }

    /** Runs a job that writes a snapshot, or checks one. */
    public static void snapshot(final Runnable job)
    {
        if (!IS_THERE)
        {
            job.run();
            return;
        }
        final Snapshot event = new Snapshot();
        event.begin();
        job.run();
        event.commit();
    }

    @Name("synod.LeaderChange")
    @Label("Change of the Leader")
    @Category("Synod")
    @StackTrace(false)
    private static final class LeaderChange extends Event
    {
        @Label("Member")
        private int memberId;
        @Label("What")
        private String what;
    }

    @Name("synod.Stall")
    @Label("Member Stall")
    @Category("Synod")
    @StackTrace(false)
    private static final class Stall extends Event
    {
        @Label("Cause")
        private String cause;
    }

    @Name("synod.SlowForce")
    @Label("Slow Force of the Disk")
    @Category("Synod")
    @StackTrace(false)
    private static final class SlowForce extends Event
    {
        @Label("Took")
        @Timespan
        private long took;
    }

    @Name("synod.Snapshot")
    @Label("Snapshot Written or Checked")
    @Category("Synod")
    @StackTrace(false)
    private static final class Snapshot extends Event
    {
    }
}
