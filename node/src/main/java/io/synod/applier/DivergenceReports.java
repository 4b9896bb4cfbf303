// SPDX-License-Identifier: Apache-2.0
package io.synod.applier;

/** Creates the exception for members whose states differ. */
@FunctionalInterface
public interface DivergenceReports
{
    /**
     * Creates an exception.
     *
     * @param memberId the member whose state differs from the majority's.
     * @param sequence the first command after which the states are known to differ.
     */
    RuntimeException report(int memberId, long sequence, String effect);
}
