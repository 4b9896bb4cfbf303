// SPDX-License-Identifier: Apache-2.0
package io.synod.support;

import org.agrona.collections.LongLongConsumer;

/**
 * A state machine that runs several others. Members compare these parts one by one, and ignore a part that one of them
 * lacks, so that a part can be added or removed in a rolling restart.
 */
public interface CompositeMachine
{
    /** The key of the unnamed part. A state machine that is not composite has only this part. */
    long MAIN_PART = 0;

    /** Passes the key and the digest of each part to the consumer. */
    void digestParts(LongLongConsumer parts);
}
