// SPDX-License-Identifier: Apache-2.0
package io.synod.services.contract;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/** The arguments of {@code ServiceClient.withIdempotencyKey}. Invalid ones cause an IllegalArgumentException. */
public record IdempotencyKey(String text, long retentionMs)
{
    private static final int MAX_LENGTH = 255;
    private static final long MIN_RETENTION_MS = 1000;
    private static final long MAX_RETENTION_MS = TimeUnit.DAYS.toMillis(7);

    public IdempotencyKey
    {
        if (text.isEmpty() || text.length() > MAX_LENGTH || text.chars().anyMatch(each -> each < ' ' || each > '~'))
        {
            throw new IllegalArgumentException(
                "an idempotency key must have 1 to " + MAX_LENGTH + " printable ASCII characters, as a UUID has");
        }
        if (retentionMs < MIN_RETENTION_MS || retentionMs > MAX_RETENTION_MS)
        {
            throw new IllegalArgumentException("the retention of an idempotency key must be from 1 second to 7 days");
        }
    }

    public static IdempotencyKey of(final String text, final Duration retention)
    {
        return new IdempotencyKey(Objects.requireNonNull(text, "key must not be null"),
            TimeUnit.MILLISECONDS.convert(Objects.requireNonNull(retention, "retention must not be null")));
    }
}
