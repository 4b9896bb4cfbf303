// SPDX-License-Identifier: Apache-2.0
package io.synod.applier;

/** Creates the exception for members whose states differ. */
@FunctionalInterface
public interface DivergenceReports
{
    /** {@code memberId} is known to differ from the majority after the command with this sequence. */
    RuntimeException report(int memberId, long sequence, String effect);
}
