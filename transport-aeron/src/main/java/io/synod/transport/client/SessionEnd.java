// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import io.synod.annotation.Internal;

/** The reasons why a session is not open. */
@Internal
public final class SessionEnd
{
    /** Its owner closed it. */
    public static final int CLOSED = 1;

    /** Its owner was silent for the session timeout. */
    public static final int EXPIRED = 2;

    /** The log does not know the session: it was closed, has expired, or never existed. */
    public static final int UNKNOWN = 3;

    /** The leader has closed it, because its oldest atomic append is too long for one entry. */
    public static final int TOO_LONG = 4;

    private SessionEnd()
    {
    }
}
