// SPDX-License-Identifier: Apache-2.0
package io.synod.session;

/**
 * A client's request for a session under a producer's name. It always specifies an epoch, so a delayed request cannot
 * fence a producer that has since claimed the name at a higher epoch.
 *
 * @param instance a random number that identifies the client object that makes the claim.
 * @param startAfter the number that precedes the producer's first command, if the log does not know the name.
 */
public record ProducerClaim(String name, Mode mode, long epoch, long instance, long startAfter, long expiryNs)
{
    /** Which holder of the name a claim may replace, besides its own instance. The ordinals are sent in messages. */
    public enum Mode
    {
        /** A producer with a lower epoch. */
        NEXT,

        /** A producer with a lower or equal epoch. */
        TAKE_OVER,

        /** No other producer: the instance has had a session, and continues in a new one. */
        RESUME
    }
}
