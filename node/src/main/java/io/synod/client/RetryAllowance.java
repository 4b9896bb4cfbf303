// SPDX-License-Identifier: Apache-2.0
package io.synod.client;

import io.synod.role.LinkTimes;

/**
 * The time that a client waits for an acknowledgement beyond its retry interval, because many bytes are in flight. It
 * is proportional to these bytes. As in RFC 6298, one request at a time is timed, never one that was sent twice, and a
 * timeout doubles the estimate until there is a new sample.
 */
final class RetryAllowance
{
    private static final int SAFETY_FACTOR = 4;
    private static final int MAX_INTERVALS = 32;

    private final long maxNs;
    private long nsPerByte = LinkTimes.NS_PER_BYTE;
    private boolean hasSample;
    /** The request that is being timed, or 0; when it was sent, and the bytes in flight then. */
    private long timedId;
    private long timedNs;
    private int timedBytes;

    RetryAllowance(final long retryIntervalNs)
    {
        maxNs = Math.min(retryIntervalNs, Long.MAX_VALUE / (4 * MAX_INTERVALS)) * MAX_INTERVALS;
    }

    /** A request was sent for the first time. The bytes include it. */
    void onSent(final long requestId, final int bytesInFlight, final long nowNs)
    {
        if (timedId == 0 && bytesInFlight > LinkTimes.SHORT_LENGTH)
        {
            timedId = requestId;
            timedNs = nowNs;
            timedBytes = bytesInFlight;
        }
    }

    void onAcknowledged(final long requestId, final long nowNs)
    {
        if (requestId == timedId)
        {
            final long sample = 1 + SAFETY_FACTOR * Math.max(0, nowNs - timedNs) / timedBytes;
            nsPerByte = hasSample ? Math.max(sample, nsPerByte / 2) : sample;
            hasSample = true;
            timedId = 0;
        }
    }

    /** Requests are sent again, for whatever reason: an acknowledgement may be for either copy. */
    void onResend()
    {
        timedId = 0;
    }

    void onTimeout(final int bytesInFlight)
    {
        if (bytesInFlight > LinkTimes.SHORT_LENGTH && allowanceNs(bytesInFlight) < maxNs)
        {
            nsPerByte *= 2;
        }
    }

    long allowanceNs(final int bytesInFlight)
    {
        if (bytesInFlight <= LinkTimes.SHORT_LENGTH)
        {
            return 0;
        }
        return nsPerByte > maxNs / bytesInFlight ? maxNs : nsPerByte * bytesInFlight;
    }
}
