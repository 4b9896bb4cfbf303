// SPDX-License-Identifier: Apache-2.0
/**
 * Sends and receives frames over Aeron. Each member has one {@code host:port} with one socket, which receives all
 * streams.
 *
 * <pre>
 *   member    PeerChannels   --- PEERS ------------------------&gt; PeerChannels    member
 *   client    ClientChannels --- requests ---------------------&gt; ClientIngress   member
 *             ClientChannels &lt;-- answers --- ResponseLink ------ ClientIngress
 *             ClientChannels &lt;-- commands -- ResponseLink ------ ClientIngress
 *
 *   TransportDriver: media driver, and the Aeron client that all of them use
 *   Sleeper: lets a thread sleep until it has work
 * </pre>
 *
 * Everything that is created with a {@link io.synod.transport.aeron.TransportDriver} belongs to the thread that runs
 * its duty cycle. Only a {@link io.synod.transport.aeron.ResponseLink} may also be used by another thread.
 * <dl>
 * <dt>Advanced</dt>
 * <dd>{@link MemberAddress}</dd>
 * </dl>
 * May import: driver, transport, client, keys, protocol.
 */
package io.synod.transport.aeron;
