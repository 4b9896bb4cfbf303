// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

/** Thrown when bytes cannot be decoded as a command, query or response of the store. */
final class MalformedMessageException extends RuntimeException
{
    private static final long serialVersionUID = 1L;

    MalformedMessageException(final String message)
    {
        super(message, null, false, false);
    }
}
