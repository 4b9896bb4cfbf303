// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.rig;

import java.time.Duration;

/**
 * The conditions of a run; docs/internals/soak.md describes the properties that set them.
 *
 * @param isProduction whether members use a real disk, and members and clients their default timeouts and limits.
 * @param patience     how long each condition may take to become true.
 */
public record Conditions(boolean isProduction, boolean hasLoad, boolean hasTransactions, Duration patience)
{
}
