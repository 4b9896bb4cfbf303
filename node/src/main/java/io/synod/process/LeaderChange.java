// SPDX-License-Identifier: Apache-2.0
package io.synod.process;

/** A leadership event as it was logged, with its time in milliseconds since 1970. */
public record LeaderChange(long timeMs, String text)
{
}
