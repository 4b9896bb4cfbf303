// SPDX-License-Identifier: Apache-2.0

/**
 * The commands that run the same loads against several systems in turn, and their reports.
 *
 * <p>May import {@code run.harness}, and the packages of this module outside {@code run}.
 */
package io.synod.bench.run.compare;
