// SPDX-License-Identifier: Apache-2.0
package io.synod.failure;

/**
 * Implemented by Synod's exceptions, whatever their superclass. Act on {@link #reason} and {@link #isRetrySafe}; the
 * message is for people, and may change in any release.
 */
public interface SynodFailure
{
    /** Returns why the operation failed; never null. */
    Reason reason();

    /**
     * Returns whether the operation certainly changed nothing, so that repeating it cannot apply it twice. Whether a
     * retry is likely to succeed is another question, which {@link Reason#isTransient} answers.
     */
    default boolean isRetrySafe()
    {
        return reason().isRetrySafe();
    }
}
