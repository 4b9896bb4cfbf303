// SPDX-License-Identifier: Apache-2.0
/**
 * Publishes the metrics of an embedded node through the application's Micrometer registries.
 *
 * <pre>
 *   SynodMetrics ---&gt; RegistryMeters ---&gt; TimerCopy    one registry; a timer that follows a histogram
 *                           |
 *                           v
 *                          Sample                        one series of the node
 * </pre>
 *
 * May import: {@code io.synod.node}, {@code io.synod.support}, the metric types of {@code io.synod.http} and {@code
 * io.synod.transport.client}, and Micrometer.
 */
package io.synod.micrometer;
