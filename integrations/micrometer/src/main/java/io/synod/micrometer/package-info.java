// SPDX-License-Identifier: Apache-2.0
/**
 * Publishes the metrics of an embedded node through the application's Micrometer registries.
 *
 * <pre>
 *   SynodMetrics ---&gt; RegistryMeters (one per registry) ---&gt; TimerCopy (copies a histogram into a timer)
 *                                                       ---&gt; Sample (the value of one time series)
 * </pre>
 * <dl>
 * <dt>Advanced</dt>
 * <dd>{@link SynodMetrics}</dd>
 * </dl>
 * May import: {@code io.synod.node}, {@code io.synod.support}, {@code io.synod.spi} and Micrometer.
 */
package io.synod.micrometer;
