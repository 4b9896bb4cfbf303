// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import io.synod.annotation.Internal;

/** The reasons why a member does not serve a client or a subscription. */
@Internal
public final class Refusals
{
    /** The member serves the client. */
    public static final int NONE = 0;

    /** The member has reached its connection limit. */
    public static final int CONNECTION_LIMIT = 1;

    /** The member has reached its subscription limit. */
    public static final int SUBSCRIPTION_LIMIT = 2;

    /** The member does not know the connection, perhaps because the client was silent for too long: connect again. */
    public static final int NOT_CONNECTED = 3;

    /** The member is shutting down. */
    public static final int CLOSING = 4;

    /** The requested commands are no longer in the log. */
    public static final int TRUNCATED = 5;

    /** For backups only: the member cannot read all the data that the backup needs. */
    public static final int UNREADABLE = 6;

    /** For backups only: the member is already sending a backup. */
    public static final int BACKUP_LIMIT = 7;

    /** For subscriptions only: this member's copy of the next command is damaged. */
    public static final int DAMAGED = 8;

    private Refusals()
    {
    }
}
