// SPDX-License-Identifier: Apache-2.0
/**
 * Keys: who may speak to a cluster. Seals each datagram before it leaves the machine, and opens those that come, so
 * that nothing of a stranger reaches the media driver. Knows no socket and no clock.
 *
 * <pre>
 *   KeyFile ---&gt; Keys: the cluster's secret, or what a client was given of it
 *                 | keyOf(Party)
 *                 v
 *   Letter: one datagram that needs nothing before it      greetings, probes
 *   Session: all datagrams between two processes           Aeron's frames
 *                 ^
 *   Sessions: greets, keeps them by number and by address
 * </pre>
 *
 * May import: protocol.
 */
@Internal
package io.synod.transport.keys;

import io.synod.annotation.Internal;
