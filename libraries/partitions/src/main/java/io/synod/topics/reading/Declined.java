// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.reading;

/** Ends the poll of a subscription from within its handler. The next poll delivers the same command again. */
final class Declined extends RuntimeException
{
    @SuppressWarnings("StaticAssignmentOfThrowable") // It has no stack trace and no other state.
    static final Declined INSTANCE = new Declined();

    private static final long serialVersionUID = 1;

    private Declined()
    {
        super(null, null, false, false);
    }
}
