// SPDX-License-Identifier: Apache-2.0

/**
 * The commands that each measure one feature of the main log, such as queries, subscriptions or catching up.
 *
 * <p>May import {@code run.harness}, {@code run.compare}, and the packages of this module outside {@code run}.
 */
package io.synod.bench.run.mainlog;
