// SPDX-License-Identifier: Apache-2.0
package io.synod.runtime;

import java.util.concurrent.TimeUnit;

import jdk.jfr.Category;
import jdk.jfr.Event;
import jdk.jfr.Label;
import jdk.jfr.Name;
import jdk.jfr.StackTrace;
import jdk.jfr.Timespan;

/**
 * Records events for JDK Flight Recorder. Together with the JVM's own events, they show what a member was doing when it
 * was slow. Does nothing in a Java runtime without the module {@code jdk.jfr}.
 */
@SuppressWarnings("UnusedVariable") // Flight Recorder reads the fields.
public final class FlightEvents
{
    /** An fsync that takes this long is recorded. */
    public static final long SLOW_FORCE_NS = TimeUnit.MILLISECONDS.toNanos(20);

    private static final boolean IS_AVAILABLE = ModuleLayer.boot().findModule("jdk.jfr").isPresent();

    private FlightEvents()
    {
    }

    /** Records a leader change, with the text that was logged. */
    public static void leaderChanged(final int memberId, final String what)
    {
        if (IS_AVAILABLE)
        {
            final LeaderChange event = new LeaderChange();
            event.memberId = memberId;
            event.what = what;
            event.commit();
        }
    }

    /** Records a stall of the replica thread or its disk. */
    public static void stalled(final String cause)
    {
        if (IS_AVAILABLE)
        {
            final Stall event = new Stall();
            event.cause = cause;
            event.commit();
        }
    }

    /** Records an fsync of the journal, if it was slow. */
    public static void forced(final long ns)
    {
        if (IS_AVAILABLE && ns >= SLOW_FORCE_NS)
        {
            final SlowForce event = new SlowForce();
            event.took = ns;
            event.commit();
        }
    }

    public static void snapshot(final Runnable job)
    {
        if (!IS_AVAILABLE)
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
    @Label("Leader Change")
    @Category("Synod")
    @StackTrace(false)
    private static final class LeaderChange extends Event
    {
        @Label("Member")
        private int memberId;
        @Label("Description")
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
    @Label("Slow Fsync")
    @Category("Synod")
    @StackTrace(false)
    private static final class SlowForce extends Event
    {
        @Label("Fsync Time")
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
