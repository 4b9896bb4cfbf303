// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

/** A program has sent a command that is too long for this run, whose logs are small so that they get truncated. */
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
