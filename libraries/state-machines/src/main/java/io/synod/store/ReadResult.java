// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

import java.util.List;

/**
 * The keys that a {@link Read} has found.
 *
 * @param revision of the store when they were read. To see every later change, watch from {@code revision + 1}.
 * @param keys     in byte order.
 * @param count    number of keys.
 * @param hasMore  whether the range has more keys than these.
 */
public record ReadResult(long revision, List<KeyValue> keys, long count, boolean hasMore)
{
}
