// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import io.synod.annotation.Internal;

/** Which requests of its session a client wants one member to acknowledge. The ordinal is the code in a keep-alive. */
@Internal
public enum AckMode
{
    /** The requests that this member receives. */
    DIRECT,

    /** The same, but the client's own member may acknowledge them earlier, so the client may be a window ahead. */
    SHARED,

    /** None, because the client's own member acknowledges them. */
    NONE,

    /** All requests in this member's decided log, although the client sends them to the leader. */
    FROM_LOG;

    private static final AckMode[] ALL = values();

    /** Returns null for an unknown code. */
    static AckMode of(final int code)
    {
        return code >= 0 && code < ALL.length ? ALL[code] : null;
    }
}
