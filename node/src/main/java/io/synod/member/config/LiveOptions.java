// SPDX-License-Identifier: Apache-2.0
package io.synod.member.config;

import io.synod.retention.RetentionConfig;
import io.synod.server.ClientLimits;

/**
 * Options that can change while a member runs: retention, client limits and log level. {@code maxBytes} caps the log's
 * size, unless it is {@link RetentionConfig#ALL}. {@code deletedThrough} is the last sequence that an application has
 * deleted, or 0.
 */
public record LiveOptions(
    RetentionConfig retention,
    long maxBytes,
    ClientLimits clients,
    LogLevel logLevel,
    long deletedThrough)
{
    public static final LiveOptions DEFAULT =
        new LiveOptions(RetentionConfig.all(), RetentionConfig.ALL, ClientLimits.NONE, LogLevel.INFO);

    public LiveOptions(
        final RetentionConfig retention, final long maxBytes, final ClientLimits clients, final LogLevel logLevel)
    {
        this(retention, maxBytes, clients, logLevel, 0);
    }

    public LiveOptions withDeletedThrough(final long sequence)
    {
        return new LiveOptions(retention, maxBytes, clients, logLevel, sequence);
    }

    public LiveOptions withRetention(final RetentionConfig newRetention)
    {
        return new LiveOptions(newRetention, maxBytes, clients, logLevel, deletedThrough);
    }

    public LiveOptions withMaxBytes(final long newMaxBytes)
    {
        return new LiveOptions(retention, newMaxBytes, clients, logLevel, deletedThrough);
    }
}
