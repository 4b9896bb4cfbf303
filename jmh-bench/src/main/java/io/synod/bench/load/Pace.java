// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.load;

/** Decides when the next command may be offered, and from which time its latency is measured. */
interface Pace
{
    /** Returns the pace of a load. */
    static Pace of(final Load load, final long startNs)
    {
        return load.kind() == Load.Kind.WINDOW ? new Unpaced() : new ByTheClock(startNs, 1e9 / load.rate());
    }

    /** Whether the next command may be offered. */
    boolean isDue(long nowNs);

    /** Takes the command that is due, and returns the time from which its latency counts. */
    long take(long nowNs);

    /** Offers commands as soon as the window allows. */
    final class Unpaced implements Pace
    {
        @Override
        public boolean isDue(final long nowNs)
        {
            return true;
        }

        @Override
        public long take(final long nowNs)
        {
            return nowNs;
        }
    }

    /** A fixed rate. Latency counts from the scheduled time, which avoids coordinated omission. */
    final class ByTheClock implements Pace
    {
        private final long startNs;
        private final double intervalNs;
        private long taken;

        ByTheClock(final long startNs, final double intervalNs)
        {
            this.startNs = startNs;
            this.intervalNs = intervalNs;
        }

        @Override
        public boolean isDue(final long nowNs)
        {
            return nowNs - nextNs() >= 0;
        }

        @Override
        public long take(final long nowNs)
        {
            final long atNs = nextNs();
            taken++;
            return atNs;
        }

        private long nextNs()
        {
            return startNs + (long)(taken * intervalNs);
        }
    }
}
