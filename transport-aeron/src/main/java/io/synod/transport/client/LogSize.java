// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import io.synod.annotation.Internal;

/**
 * The disk space that a named log, or all parts of a topic, take on one member.
 *
 * @param name    the name of the log or topic.
 * @param isTopic whether it is a topic.
 * @param bytes   the size of the journals and snapshots.
 */
@Internal
public record LogSize(String name, boolean isTopic, long bytes)
{
}
