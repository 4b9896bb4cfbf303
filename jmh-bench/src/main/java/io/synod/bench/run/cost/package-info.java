// SPDX-License-Identifier: Apache-2.0

/**
 * {@code synod bench cost}, which counts what a command costs, and compares the counts with a baseline.
 *
 * <p>May import {@code run.harness}, {@code run.compare}, {@code run.kafka},
 * and the packages of this module outside {@code run}.
 */
package io.synod.bench.run.cost;
