// SPDX-License-Identifier: Apache-2.0
package io.synod.map;

/**
 * The size and limit of a map.
 *
 * @param entries the number of keys.
 * @param bytes   the total length of all keys and values, plus {@link MapMachine#ENTRY_COST} per entry.
 * @param limit   the limit for {@code bytes}.
 */
public record MapStatus(long entries, long bytes, long limit)
{
}
