// SPDX-License-Identifier: Apache-2.0
package io.synod.session;

/**
 * A client's request for a session under a producer's name. It always specifies an epoch, so a delayed request cannot
 * fence the producer of a later request.
 *
 * @param instance a random number that identifies the client object that makes the claim.
 * @param startAfter if the log does not know the name, the producer's commands are numbered from {@code startAfter +
 *     1}.
 */
public record ProducerClaim(String name, Mode mode, long epoch, long instance, long startAfter, long expiryNs)
{
    /**
     * Which current holder of the name a claim may replace, besides the claiming instance itself. The ordinals are sent
     * in messages.
     */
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
