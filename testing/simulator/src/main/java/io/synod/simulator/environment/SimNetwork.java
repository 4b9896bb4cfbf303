// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.environment;

import java.util.Arrays;
import java.util.function.IntPredicate;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.protocol.MemberSet;
import io.synod.simulator.check.Violation;
import io.synod.simulator.plan.Shapes;
import io.synod.simulator.plan.SimOptions;
import io.synod.simulator.plan.SimRandom;

/**
 * The links between members. Each direction can be cut separately, and loses, duplicates, delays and reorders frames. A
 * frame in flight when its link is cut may or may not arrive.
 */
public final class SimNetwork extends SimPart
{
    public interface Receiver
    {
        void onFrame(int to, DirectBuffer frame, int length);
    }

    private static final int MAX_IN_FLIGHT = 20_000;
    /** The share of duplicates that arrive much later, as stale replies or replayed frames. */
    private static final double LATE_COPIES = 0.5;
    /** The share of frames in flight that still arrive when their link is cut. */
    private static final double OUTLIVES_LINK = 0.5;

    private final Receiver receiver;
    private final boolean[][] isUp;
    /** Null if frames are not encrypted. */
    private FrameCipher keys;
    /** Null if links have unlimited bandwidth. */
    private SimPipes pipes;
    private boolean isMeasured;
    private long calmBits;
    private long sent;
    private int inFlight;
    private long linkChanges;

    public SimNetwork(final SimOptions options, final EventQueue events, final Receiver receiver)
    {
        super(options, events, new SimRandom(options.seed(), "network"));
        this.receiver = receiver;
        isUp = new boolean[options.memberCount()][options.memberCount()];
        Arrays.stream(isUp).forEach(links -> Arrays.fill(links, true));
    }

    /** Sends a frame, or returns false to signal back-pressure. */
    public boolean send(final int from, final int to, final byte[] frame)
    {
        if (pipes != null)
        {
            sent++;
            return pipes.send(from, to, frame);
        }
        if (!isCalm(from, to) && random.chance(options.backPressure()))
        {
            return false;
        }
        sent++;
        if (keys == null)
        {
            carry(from, to, frame);
        }
        else
        {
            keys.send(from, to, frame);
        }
        return true;
    }

    void carry(final int from, final int to, final byte[] datagram)
    {
        final boolean isCalmLink = isCalm(from, to);
        if (!isUp[from][to] || !isCalmLink && random.chance(options.loss()))
        {
            return;
        }
        deliver(from, to, datagram, isCalmLink, options.heavyTail());
        if (!isCalmLink && random.chance(options.copies()))
        {
            deliver(from, to, datagram, false, LATE_COPIES);
        }
    }

    private boolean isCalm(final int from, final int to)
    {
        return MemberSet.contains(calmBits, from) && MemberSet.contains(calmBits, to);
    }

    /** Encrypts all frames. Call this before the first frame is sent. */
    public void useKeys(final FrameCipher cipher)
    {
        keys = cipher;
    }

    /**
     * Lets members measure round trips, report priorities and count all traffic as proof that a peer is alive. Without
     * this call, every link stays as it is before its first echo, so that runs also cover the rules for that time.
     */
    public void measure()
    {
        isMeasured = true;
    }

    boolean isMeasured()
    {
        return isMeasured;
    }

    /** Replaces all links by ordered streams of limited bandwidth. To be called before the first frame is sent. */
    public SimPipes usePipes(final IntPredicate isCandidate)
    {
        measure();
        pipes = new SimPipes(options, events, receiver, isCandidate);
        return pipes;
    }

    /** Records that a member has started or crashed. In both cases it loses its encryption sessions and streams. */
    public void onStartOrCrash(final int memberId, final boolean isAlive)
    {
        if (keys != null)
        {
            keys.onStartOrCrash(memberId, isAlive);
        }
        if (pipes != null)
        {
            pipes.onStartOrCrash(memberId, isAlive);
        }
    }

    public void set(final int from, final int to, final boolean up)
    {
        if (from != to && isUp[from][to] != up)
        {
            isUp[from][to] = up;
            linkChanges++;
        }
    }

    public boolean isUp(final int from, final int to)
    {
        return isUp[from][to];
    }

    public void setBothWays(final int a, final int b, final boolean up)
    {
        set(a, b, up);
        set(b, a, up);
    }

    public void healAll()
    {
        heal(MemberSet.ofFirst(isUp.length));
    }

    public void shape(final int shape, final int centre)
    {
        final int n = isUp.length;
        for (int i = 0; i < n; i++)
        {
            for (int j = 0; j < n; j++)
            {
                set(i, j, Shapes.isUp(shape, Math.floorMod(i - centre, n), Math.floorMod(j - centre, n), n));
            }
        }
    }

    /** Makes the links among these members reliable from now on. Other links are unchanged. */
    public void calm(final long members)
    {
        calmBits = members;
        heal(members);
    }

    private void heal(final long members)
    {
        for (int i = 0; i < isUp.length; i++)
        {
            for (int j = 0; j < isUp.length; j++)
            {
                set(i, j, isUp[i][j] || MemberSet.contains(members, i) && MemberSet.contains(members, j));
            }
        }
    }

    public long sent()
    {
        return sent;
    }

    public long linkChanges()
    {
        return linkChanges;
    }

    private void deliver(
        final int from, final int to, final byte[] datagram, final boolean isCalmLink, final double heavyTail)
    {
        long delayNs = options.delayNs() / 4 + random.exponential(options.delayNs());
        if (isCalmLink)
        {
            delayNs = Math.min(delayNs, options.timing().heartbeatIntervalNs() / 2);
        }
        else if (random.chance(heavyTail))
        {
            // Do not delay past the fault phase, or a late heartbeat could make a dead member appear alive.
            final long leftNs = Math.max(0, options.safetyNs() - events.nowNs());
            delayNs += Math.min(leftNs, random.exponential(2 * options.timing().leaderTimeoutNs()));
        }
        inFlight++;
        if (inFlight > MAX_IN_FLIGHT)
        {
            throw new Violation("B1", "more than " + MAX_IN_FLIGHT +
                " messages are in flight, which indicates a message storm");
        }
        final boolean outlivesLink = random.chance(OUTLIVES_LINK);
        events.after(delayNs, () ->
        {
            inFlight--;
            if (!isUp[from][to] && !outlivesLink)
            {
                return;
            }
            final byte[] frame = keys == null ? datagram : keys.open(from, to, datagram);
            if (frame != null)
            {
                receiver.onFrame(to, new UnsafeBuffer(frame), frame.length);
            }
        });
    }
}
