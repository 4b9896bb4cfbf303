// SPDX-License-Identifier: Apache-2.0
package io.synod.process;

/** Something that happened to the leader, in the words of the log, with its time in milliseconds since 1970. */
public record LeaderChange(long timeMs, String text)
{
}
