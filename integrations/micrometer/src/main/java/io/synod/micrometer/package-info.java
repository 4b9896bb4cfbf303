// SPDX-License-Identifier: Apache-2.0
/**
 * Publishes the metrics of an embedded node through the application's Micrometer registries.
 *
 * <pre>
 *   SynodMetrics ---&gt; RegistryMeters (one per registry) ---&gt; TimerCopy (copies a histogram into a timer)
 *                                                       ---&gt; Sample (the value of one time series)
 * </pre>
 *
 * May import: {@code io.synod.node}, {@code io.synod.support}, the metric types of {@code io.synod.http} and {@code
 * io.synod.transport.client}, and Micrometer.
 */
package io.synod.micrometer;
