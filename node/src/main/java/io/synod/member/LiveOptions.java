// SPDX-License-Identifier: Apache-2.0
package io.synod.member;

import io.synod.retention.RetentionConfig;
import io.synod.server.ClientLimits;

/** Options that may change while a member runs: what it keeps, how much clients may append, and what it logs. */
public record LiveOptions(RetentionConfig retention, ClientLimits clients, LogLevel logLevel)
{
    public static final LiveOptions DEFAULT = new LiveOptions(RetentionConfig.all(), ClientLimits.NONE, LogLevel.INFO);

    public LiveOptions withRetention(final RetentionConfig newRetention)
    {
        return new LiveOptions(newRetention, clients, logLevel);
    }

    public LiveOptions withClients(final ClientLimits newClients)
    {
        return new LiveOptions(retention, newClients, logLevel);
    }

    public LiveOptions withLogLevel(final LogLevel newLevel)
    {
        return new LiveOptions(retention, clients, newLevel);
    }
}
