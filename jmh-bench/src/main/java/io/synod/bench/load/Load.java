// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.load;

import java.util.Scanner;

import org.agrona.BitUtil;

/**
 * The load that one client generates.
 *
 * @param payload       bytes per command; at least 8.
 * @param window        maximum number of commands in flight.
 * @param rate          commands per second, for the kinds with a fixed rate.
 * @param warmUpSeconds how long the load runs before the measurement.
 * @param seconds       how long it is measured.
 * @param stopped       number of followers that are suspended during the measurement.
 */
public record Load(Kind kind, int payload, int window, double rate, int warmUpSeconds, int seconds, int stopped)
{
    /** The maximum number of commands whose send times can be tracked. */
    public static final int MAX_WINDOW = 1 << 20;

    /** A value of {@code warmUpSeconds}: the warm-up lasts until the client gets the request to measure. */
    public static final int UNTIL_WARM = Integer.MAX_VALUE;
    /**
     * The minimum window during most of a warm-up, even if the load's window is smaller. The JIT compiles code only
     * after it has run often, which would take a minute with one command at a time.
     */
    public static final int WARM_WINDOW = 100;

    /** Limits the backlog that a cold cluster can carry from the warm-up into the measurement. */
    private static final int PACED_WINDOW = 4096;

    /** How a client paces itself. */
    public enum Kind
    {
        /** As fast as the window allows. Latency is measured from the offer. */
        WINDOW,
        /** At a fixed rate, whatever the cluster does. Latency is measured from the scheduled time. */
        OPEN,
        /**
         * Like {@link #OPEN}, but the client sleeps between polls, to leave the CPU to members and subscribers. Each
         * command carries its scheduled time.
         */
        PACED,
        /** At a fixed rate, while the leader is killed. */
        FAIL_OVER
    }

    public Load
    {
        require(payload >= BitUtil.SIZE_OF_LONG && payload <= 1 << 20,
            "payload=" + payload + " must be in [8, 1048576]");
        require(kind != Kind.PACED || payload >= 2 * BitUtil.SIZE_OF_LONG, "payload=" + payload + " must be >= 16");
        require(window >= 1 && window <= MAX_WINDOW, "window=" + window + " must be in [1, " + MAX_WINDOW + "]");
        require(kind == Kind.WINDOW || rate >= 1 && rate <= 1e8, "rate=" + rate + " must be in [1, 100000000]");
        require(seconds >= 1 && warmUpSeconds >= 0,
            "seconds=" + seconds + " must be >= 1 and warmUpSeconds=" + warmUpSeconds + " >= 0");
        require(stopped >= 0, "stopped=" + stopped + " must be >= 0");
    }

    private static void require(final boolean isValid, final String message)
    {
        if (!isValid)
        {
            throw new IllegalArgumentException(message);
        }
    }

    public Load withStopped(final int followers)
    {
        return new Load(kind, payload, window, rate, warmUpSeconds, seconds, followers);
    }

    /** The same load with another warm-up and measured time. */
    public Load withTimes(final int warmUp, final int measured)
    {
        return new Load(kind, payload, window, rate, warmUp, measured, stopped);
    }

    /** One command at a time: the next is sent when the last is acknowledged. */
    public static Load closed(final int payload, final int warmUpSeconds, final int seconds)
    {
        return new Load(Kind.WINDOW, payload, 1, 0, warmUpSeconds, seconds, 0);
    }

    /** Whether the warm-up waits for the JIT compilers instead of a fixed time. */
    public boolean waitsUntilWarm()
    {
        return warmUpSeconds == UNTIL_WARM;
    }

    public static Load open(final int payload, final double rate, final int warmUpSeconds, final int seconds)
    {
        return new Load(Kind.OPEN, payload, MAX_WINDOW, rate, warmUpSeconds, seconds, 0);
    }

    public static Load paced(final int payload, final double rate, final int warmUpSeconds, final int seconds)
    {
        return new Load(Kind.PACED, payload, PACED_WINDOW, rate, warmUpSeconds, seconds, 0);
    }

    /** Whether every command that is due during the measurement must be sent, however late. */
    boolean isOpenLoop()
    {
        return kind == Kind.OPEN || kind == Kind.PACED;
    }

    /** Commands at a fixed rate, until the last leader has been killed, or for ten minutes. */
    public static Load failOver(final int payload, final double rate, final int warmUpSeconds)
    {
        return new Load(Kind.FAIL_OVER, payload, MAX_WINDOW, rate, warmUpSeconds, 600, 0);
    }

    /** Parses the result of {@link #toLine}. */
    public static Load parse(final String line)
    {
        final Scanner words = new Scanner(line);
        return new Load(Kind.valueOf(words.next()), words.nextInt(), words.nextInt(), Double.parseDouble(words.next()),
            words.nextInt(), words.nextInt(), words.nextInt());
    }

    /** Encodes this load for another process. */
    public String toLine()
    {
        return kind + " " + payload + " " + window + " " + rate + " " + warmUpSeconds + " " + seconds + " " + stopped;
    }

    public String describe()
    {
        final String commands = payload + " B, ";
        final String without = stopped == 0 ? "" : ", followers stopped: " + stopped;
        return commands + switch (kind)
        {
            case WINDOW -> window == 1 ? "one in flight" : window + " in flight";
            case OPEN, PACED -> String.format("%,.0f/s", rate);
            case FAIL_OVER -> String.format("leader killed at %,.0f/s", rate);
        } + without;
    }
}
