// SPDX-License-Identifier: Apache-2.0
package io.synod.applier;

/** Creates the exception for members whose states differ. */
@FunctionalInterface
public interface DivergenceReports
{
    /** Creates the exception for a member whose state differs from the majority's after command {@code sequence}. */
    RuntimeException report(int memberId, long sequence, String effect);
}
