// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.network;

import java.math.BigDecimal;

/**
 * The properties of an emulated network link in a {@link Rig}. They apply to each direction separately.
 *
 * @param megabits  the bandwidth in Mbit/s; 0 for no limit.
 * @param maxPacket longer IP packets are silently dropped; 0 for no limit.
 */
public record Shape(int roundTripMs, double lossPercent, int megabits, int maxPacket)
{
    /** A link that passes through the relay without delay or loss. */
    public static final Shape CLEAR = of(0, 0);

    public static Shape of(final int roundTripMs, final double lossPercent)
    {
        return new Shape(roundTripMs, lossPercent, 0, 0);
    }

    @Override
    public String toString()
    {
        final String loss = BigDecimal.valueOf(lossPercent).stripTrailingZeros().toPlainString();
        return roundTripMs + " ms" + (lossPercent > 0 ? ", " + loss + "% loss" : "") +
            (megabits > 0 ? ", " + megabits + " Mbit/s" : "") + (maxPacket > 0 ? ", MTU " + maxPacket : "");
    }
}
