// SPDX-License-Identifier: Apache-2.0
package io.synod.tree;

import io.synod.annotation.Internal;

/** Bytes are not what they should be. */
@Internal
public final class MalformedRecordException extends RuntimeException
{
    public MalformedRecordException(final String message)
    {
        super(message);
    }
}
