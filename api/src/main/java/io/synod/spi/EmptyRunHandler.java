// SPDX-License-Identifier: Apache-2.0
package io.synod.spi;

import io.synod.CommandHandler;

/**
 * A handler that can take consecutive empty commands of one entry in one call. A subscription may use that call, or
 * deliver them singly. They count toward the limit of a poll in either case.
 */
public interface EmptyRunHandler extends CommandHandler
{
    /** Returns how many of the first commands it has taken, at least 1. If it throws, it has taken none. */
    int onEmptyRun(long firstSequence, int count, long timeNs);
}
