// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import io.synod.annotation.Internal;

/** What a request for a backup asks for. The ordinal is the code in the message. */
@Internal
public enum BackupKind
{
    /** A copy of the log, which the member records as its last backup. */
    COPY,

    /** A copy that the member does not record, because it may be only one part of a backup of several logs. */
    PROVISIONAL_COPY,

    /** No data: the member records that a complete backup was written, and responds with an empty part. */
    CONFIRMATION,

    /**
     * No data: until the connection ends, the member keeps what a later backup needs to end the log at any command from
     * now on. There is no reply, which would need a command stream for each log.
     */
    HOLD;

    boolean isCopy()
    {
        return this == COPY || this == PROVISIONAL_COPY;
    }

    /** Returns null for an unknown code. */
    static BackupKind of(final int code)
    {
        return code >= 0 && code < values().length ? values()[code] : null;
    }
}
