// SPDX-License-Identifier: Apache-2.0
/**
 * The Spring Boot starter. It creates a node or a client from the {@code synod.*} properties, runs {@link
 * io.synod.spring.SynodListener} methods, creates declared topics, and provides {@link io.synod.spring.SynodTemplate}.
 *
 * <pre>
 *   SynodAutoConfiguration ---&gt; SynodProperties
 *                          ---&gt; SynodTemplate ---&gt; Cluster, Codecs
 *                          ---&gt; HealthCheck ---&gt; Listeners ---&gt; ListenerMethod ---&gt; ListenerSource
 *                                           ---&gt; Sinks
 * </pre>
 * <dl>
 * <dt>For most applications</dt>
 * <dd>{@link NewTopic}, {@link SynodListener}, {@link SynodTemplate}</dd>
 * <dt>Advanced</dt>
 * <dd>{@link NewLog}</dd>
 * </dl>
 * May import: the API of {@code synod-node}, {@code synod-partitions}, {@code synod-jdbc} and {@code synod-micrometer},
 * {@code io.synod.support}, Micrometer, Jackson and Spring.
 */
package io.synod.spring;
