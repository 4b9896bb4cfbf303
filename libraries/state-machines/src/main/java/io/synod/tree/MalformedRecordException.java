// SPDX-License-Identifier: Apache-2.0
package io.synod.tree;

import io.synod.annotation.Internal;

/** Thrown when a record cannot be decoded. */
@Internal
public final class MalformedRecordException extends RuntimeException
{
    public MalformedRecordException(final String message)
    {
        super(message);
    }
}
