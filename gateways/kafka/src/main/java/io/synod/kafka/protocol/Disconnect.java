// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.protocol;

/** Thrown by a handler to close the connection instead of responding, which makes every client retry. */
public final class Disconnect extends RuntimeException
{
    private static final long serialVersionUID = 1;

    public Disconnect(final String reason)
    {
        super(reason, null, false, false);
    }
}
