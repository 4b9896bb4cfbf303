// SPDX-License-Identifier: Apache-2.0
/**
 * The Spring Boot starter: a node or a client from the {@code synod.*} properties,
 * {@link io.synod.spring.SynodListener} methods, declared topics, and {@link io.synod.spring.SynodTemplate}.
 *
 * <pre>
 *   SynodAutoConfiguration ---&gt; SynodProperties
 *                          ---&gt; SynodTemplate ---&gt; Cluster, Codecs
 *                          ---&gt; HealthCheck ---&gt; Listeners ---&gt; ListenerMethod ---&gt; ListenerSource
 *                                           ---&gt; Sinks
 * </pre>
 *
 * May import: the API of {@code synod-node}, {@code synod-partitions}, {@code synod-jdbc} and {@code synod-micrometer},
 * {@code io.synod.support}, Micrometer, Jackson and Spring.
 */
package io.synod.spring;
