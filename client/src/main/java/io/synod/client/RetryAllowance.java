// SPDX-License-Identifier: Apache-2.0
package io.synod.client;

import io.synod.role.LinkTimes;

/**
 * Computes how long a client waits for an acknowledgement in addition to its retry interval. This extra time is the
 * number of bytes in flight multiplied by an estimated time per byte. As in RFC 6298, only one request at a time is
 * timed, a resent request is never timed, and a timeout doubles the estimate until there is a new sample.
 * <p>
 * Before the first sample, the estimate assumes a slow link. If the transport reports a faster delivery, the first wait
 * is shortened, at the risk of sending the requests twice.
 */
final class RetryAllowance
{
    private static final int SAFETY_FACTOR = 4;
    private static final int MAX_INTERVALS = 32;

    private final long maxNs;
    private long nsPerByte = LinkTimes.NS_PER_BYTE;
    private boolean hasSample;
    private boolean hasTimedOut;
    /** The estimate from the time that the transport took to deliver the first timed request; 0 if there is none. */
    private long deliveryNsPerByte;
    /** The request that is being timed, or 0. The next two fields store its send time and the bytes then in flight. */
    private long timedId;
    private long timedNs;
    private int timedBytes;

    RetryAllowance(final long retryIntervalNs)
    {
        maxNs = Math.min(retryIntervalNs, Long.MAX_VALUE / (4 * MAX_INTERVALS)) * MAX_INTERVALS;
    }

    /** Called when a request was sent for the first time. {@code bytesInFlight} includes that request. */
    void onSent(final long requestId, final int bytesInFlight, final long nowNs)
    {
        if (timedId == 0 && bytesInFlight > LinkTimes.SHORT_LENGTH)
        {
            timedId = requestId;
            timedNs = nowNs;
            timedBytes = bytesInFlight;
        }
    }

    /** Whether a call of {@link #onDelivered} would improve the estimate. */
    boolean awaitsDelivery()
    {
        return !hasSample && !hasTimedOut && timedId != 0 && deliveryNsPerByte == 0;
    }

    void onDelivered(final long nowNs)
    {
        deliveryNsPerByte = sample(nowNs);
    }

    private long sample(final long nowNs)
    {
        return 1 + SAFETY_FACTOR * Math.max(0, nowNs - timedNs) / timedBytes;
    }

    void onAcknowledged(final long requestId, final long nowNs)
    {
        if (requestId == timedId)
        {
            final long sample = sample(nowNs);
            nsPerByte = hasSample ? Math.max(sample, nsPerByte / 2) : sample;
            hasSample = true;
            deliveryNsPerByte = 0;
            timedId = 0;
        }
    }

    /** Cancels the timing when requests are resent, because an acknowledgement may be for either copy. */
    void onResend()
    {
        timedId = 0;
    }

    void onTimeout(final int bytesInFlight)
    {
        if (bytesInFlight > LinkTimes.SHORT_LENGTH)
        {
            nsPerByte *= deliveryNsPerByte == 0 && allowanceNs(bytesInFlight) < maxNs ? 2 : 1;
            hasTimedOut = true;
            deliveryNsPerByte = 0;
        }
    }

    long allowanceNs(final int bytesInFlight)
    {
        if (bytesInFlight <= LinkTimes.SHORT_LENGTH)
        {
            return 0;
        }
        final long estimate = deliveryNsPerByte == 0 ? nsPerByte : Math.min(nsPerByte, deliveryNsPerByte);
        return estimate > maxNs / bytesInFlight ? maxNs : estimate * bytesInFlight;
    }
}
