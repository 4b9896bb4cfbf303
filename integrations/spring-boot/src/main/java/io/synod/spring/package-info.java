// SPDX-License-Identifier: Apache-2.0
/**
 * The Spring Boot starter: a node or a client from the {@code synod.*} properties, and
 * {@link io.synod.spring.SynodListener} methods.
 *
 * <pre>
 *   SynodAutoConfiguration ---&gt; SynodProperties
 *                          ---&gt; SynodHealthIndicator ---&gt; Listeners ---&gt; ListenerMethod
 * </pre>
 *
 * May import: the API of {@code synod-node} and {@code synod-micrometer}, Micrometer and Spring.
 */
package io.synod.spring;
