// SPDX-License-Identifier: Apache-2.0

/**
 * The commands that measure named logs and topics.
 *
 * <p>May import {@code run.harness}, and the packages of this module outside {@code run}.
 */
package io.synod.bench.run.logs;
