// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

/**
 * Aborts a run in which a program has sent a command above the length limit. The limit is low, so that logs are small
 * and get truncated. The run is then repeated with a higher limit.
 */
final class LongCommand extends Error
{
    private static final long serialVersionUID = 1L;

    final int length;

    LongCommand(final int length)
    {
        super("a command of " + length + " bytes", null, false, false);
        this.length = length;
    }
}
