// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.driver;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import io.synod.transport.client.LinkStatus;

/**
 * Tracks the traffic to one destination, whose streams share a {@link CongestionWindow}.
 * <p>
 * Aeron's status messages are rare and stop at the first gap, so they do not show what is in flight. The sender
 * therefore puts <i>probes</i> between its datagrams: Aeron's RTT measurement frames, which every receiver echoes. An
 * echo shows that all bytes before the probe have arrived or are lost. The echoed value contains the time and the byte
 * count, so probes need no state here.
 * <p>
 * Belongs to the driver's sender thread, except where a method is documented otherwise.
 */
public final class PathFlow
{
    /** A path with at least this round-trip time counts as distant ("far"), rather than as a local network. */
    static final long FAR_NS = TimeUnit.MILLISECONDS.toNanos(5);

    /** Datagrams up to this length may exceed the window, so that heartbeats and acknowledgements do not wait. */
    public static final int SHORT_LENGTH = 512;

    private static final int SHORT_ALLOWANCE = 8 << 10;
    private static final int PROBES_PER_WINDOW = 8;
    /**
     * A distant path gets many probes, to keep bursts small enough for its routers' queues. An echo frees the window
     * space of all bytes since the previous probe, and the sender then sends that many bytes at once.
     */
    private static final int PROBES_PER_FAR_WINDOW = 64;
    private static final int MIN_DATAGRAMS_PER_PROBE = 3;
    /**
     * A lossless local path gets few probes, because there the CPU is the limit. A probe and its echo cost as much CPU
     * as a burst of datagrams.
     */
    private static final int PROBES_PER_CLEAR_WINDOW = 3;
    private static final int MAX_DATAGRAMS_PER_PROBE = 256;
    private static final int MAX_DATAGRAMS_PER_FAR_PROBE = 24;
    private static final long PROBE_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long MIN_PROBE_TIMEOUT_NS = TimeUnit.MILLISECONDS.toNanos(2);
    private static final long MAX_SAMPLE_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long LOSSY_NS = TimeUnit.SECONDS.toNanos(5);
    /** The loss rate covers about the last {@code RATE_BYTES} sent or the last {@code RATE_NS}, whichever is less. */
    private static final long RATE_BYTES = 16 << 20;
    private static final long RATE_NS = TimeUnit.SECONDS.toNanos(30);
    private static final long MIN_RATE_BYTES = 128 << 10;
    private static final long LOW_BITS = 0xFFFF_FFFFL;

    final CongestionWindow window = new CongestionWindow();
    final QuietInterval quiet = new QuietInterval();
    final List<StreamFlow> streams = new ArrayList<>();

    private final AtomicLong sentBytes = new AtomicLong();
    private final AtomicLong resentBytes = new AtomicLong();
    private final AtomicLong offloadedBytes = new AtomicLong();
    private volatile boolean hasOffload;
    private volatile boolean isLossy;
    private volatile boolean dropsLongDatagrams;
    private volatile double lossRate;
    private long probedThrough;
    private long probedNs;
    private long echoedNs;
    private long lostNs;
    private long rateSent;
    private long rateLost;
    private long rateHalvedNs;

    PathFlow(final long nowNs)
    {
        probedNs = nowNs - PROBE_INTERVAL_NS;
        echoedNs = nowNs;
        rateHalvedNs = nowNs;
    }

    /** Whether the window allows a datagram with data now. */
    boolean allows(final int length)
    {
        return window.inFlight() < (length > SHORT_LENGTH ? window.length() : 2 * window.length() + SHORT_ALLOWANCE);
    }

    void onSent(final int length, final boolean isResent, final long nowNs)
    {
        window.onSent(length, nowNs);
        sentBytes.setRelease(window.sent());
        rateSent += length;
        if (isResent)
        {
            resentBytes.setRelease(resentBytes.getPlain() + length);
        }
    }

    void onLost(final long bytes, final long nowNs)
    {
        window.onLost(bytes);
        rateLost += bytes;
        lostNs = nowNs;
        isLossy = true;
    }

    /** Records whether the socket can send bursts (many datagrams per system call), and the bytes just sent in one. */
    void onOffload(final boolean isOn, final int bytes)
    {
        if (hasOffload != isOn)
        {
            hasOffload = isOn;
        }
        offloadedBytes.setRelease(offloadedBytes.getPlain() + bytes);
    }

    void onLongDatagramsDropped()
    {
        dropsLongDatagrams = true;
    }

    /** Whether enough bytes or time have passed since the last probe. The time is at least {@code leastNs}. */
    boolean isProbeDue(final long nowNs, final long leastNs)
    {
        final int probes = isFar() ? PROBES_PER_FAR_WINDOW : isLossy ? PROBES_PER_WINDOW : PROBES_PER_CLEAR_WINDOW;
        final long datagrams = isFar() ? MAX_DATAGRAMS_PER_FAR_PROBE : MAX_DATAGRAMS_PER_PROBE;
        final long spacing = Math.min(window.length() / probes, datagrams * window.mtuLength());
        final long unprobed = window.sent() - probedThrough;
        final long leastSpacing = Math.min((long)MIN_DATAGRAMS_PER_PROBE * window.mtuLength(), window.length() * 3 / 4);
        return unprobed >= Math.max(spacing, leastSpacing) ||
            window.inFlight() > 0 && nowNs - probedNs >= Math.max(PROBE_INTERVAL_NS, leastNs);
    }

    /** Whether a sender that waits for an echo should probe again. The interval grows while no echo comes. */
    boolean isProbeOverdue(final long nowNs, final long leastNs)
    {
        final long timeoutNs = Math.max(window.roundTrip.averageNs() / 2, (nowNs - echoedNs) / 4);
        return nowNs - probedNs >=
            Math.max(Math.max(MIN_PROBE_TIMEOUT_NS, leastNs), Math.min(PROBE_INTERVAL_NS, timeoutNs));
    }

    /** Records that a probe is sent, and returns the value for the receiver to echo: the time and the byte count. */
    long nextProbe(final long nowNs)
    {
        probedThrough = window.sent();
        probedNs = nowNs;
        return TimeUnit.NANOSECONDS.toMicros(nowNs) << Integer.SIZE | probedThrough & LOW_BITS;
    }

    /** Handles a probe's echo. Ignores it if a later probe was already echoed, or if its value is impossible. */
    void onEcho(final long value, final long nowNs)
    {
        final long through = probedThrough - (probedThrough - value & LOW_BITS);
        final long micros = TimeUnit.NANOSECONDS.toMicros(nowNs) - (value >>> Integer.SIZE) & LOW_BITS;
        final long sampleNs = TimeUnit.MICROSECONDS.toNanos(Math.max(1, micros));
        if (through < window.cleared() || sampleNs > MAX_SAMPLE_NS)
        {
            return;
        }
        echoedNs = nowNs;
        quiet.onRoundTrip(sampleNs, nowNs);
        window.onCleared(through, sampleNs, nowNs);
        if (isLossy && nowNs - lostNs >= LOSSY_NS)
        {
            isLossy = false;
        }
        if (rateSent > RATE_BYTES || nowNs - rateHalvedNs >= RATE_NS)
        {
            rateSent /= 2;
            rateLost /= 2;
            rateHalvedNs = nowNs;
        }
        lossRate = Math.min(1, (double)rateLost / Math.max(MIN_RATE_BYTES, rateSent));
    }

    /** Retransmits as much as the window allows. */
    void resendWaiting()
    {
        for (int i = 0; i < streams.size(); i++)
        {
            streams.get(i).resendWaiting();
        }
    }

    /** Whether the base (recent minimum) round-trip time is at least {@link #FAR_NS}. Any thread may call this. */
    public boolean isFar()
    {
        return window.roundTrip.baseNs() >= FAR_NS;
    }

    /** The length of the congestion window in bytes. Any thread may call this. */
    public long windowLength()
    {
        return window.length();
    }

    /** The average round-trip time; 0 until one has been measured. Any thread may call this. */
    public long roundTripNs()
    {
        return window.roundTrip.averageNs();
    }

    /** The rate that the window allows; 0 until a round trip has been measured. Any thread may call this. */
    public double bytesPerSecond()
    {
        final long roundTripNs = window.roundTrip.averageNs();
        return roundTripNs == 0 ? 0 : window.length() * 1e9 / roundTripNs;
    }

    /** Whether a datagram was lost in the last few seconds. Any thread may call this. */
    public boolean isLossy()
    {
        return isLossy;
    }

    /** Whether the path delivers short datagrams, but has repeatedly dropped a long one. Any thread may call this. */
    public boolean dropsLongDatagrams()
    {
        return dropsLongDatagrams;
    }

    /** The fraction of the recently sent bytes that were lost. Any thread may call this. */
    public double lossRate()
    {
        return lossRate;
    }

    /** The bytes sent, including retransmissions. Any thread may call this. */
    public long sentBytes()
    {
        return sentBytes.get();
    }

    /** See {@link LinkStatus#offloadedBytes}. Any thread may call this. */
    public long offloadedBytes()
    {
        return hasOffload ? offloadedBytes.get() : LinkStatus.NO_OFFLOAD;
    }

    /** The bytes retransmitted. Any thread may call this. */
    public long resentBytes()
    {
        return resentBytes.get();
    }
}
