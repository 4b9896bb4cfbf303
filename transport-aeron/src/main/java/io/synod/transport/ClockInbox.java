// SPDX-License-Identifier: Apache-2.0
package io.synod.transport;

/** Takes the readings of wall clocks that nodes exchange: those from a peer, or those for a peer. */
public interface ClockInbox
{
    /** The latest time that a reading can contain, in the year 2116. Differences between readings cannot overflow. */
    long MAX_TIME_NS = 1L << 62;

    /**
     * Takes a reading.
     *
     * @param peer the other node's member id.
     * @param sentNs the sender's monotonic clock.
     * @param echoNs the receiver's last {@code sentNs}, plus the time since it arrived; 0 for none.
     * @param wallNs the sender's wall clock, in nanoseconds since 1970.
     * @param agreedNs the majority's time as the sender knows it; 0 for none.
     * @param wantsAnswer whether the sender needs a reading of the receiver's clock now.
     */
    void onClock(int peer, long sentNs, long echoNs, long wallNs, long agreedNs, boolean wantsAnswer);
}
