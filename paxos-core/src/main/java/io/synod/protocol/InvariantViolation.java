// SPDX-License-Identifier: Apache-2.0
package io.synod.protocol;

import io.synod.annotation.Internal;

/** A broken invariant: the member must stop at once. The core never catches this. */
@Internal
public final class InvariantViolation extends Error
{
    private static final long serialVersionUID = 1L;

    public InvariantViolation(final String message)
    {
        super(message);
    }
}
