// SPDX-License-Identifier: Apache-2.0
package io.synod.messaging.codec;

import io.synod.support.FieldWriter;

/** Signals bytes that no {@link FieldWriter} of this release would have written. */
public final class MalformedException extends IllegalArgumentException
{
    private static final long serialVersionUID = 1;

    public MalformedException(final String message)
    {
        super(message);
    }
}
