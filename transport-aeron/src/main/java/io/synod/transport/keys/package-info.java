// SPDX-License-Identifier: Apache-2.0
/**
 * Authentication and encryption of datagrams. This package seals (encrypts) each datagram before it leaves the machine,
 * and opens (verifies and decrypts) each datagram that arrives, so that unauthenticated data never reaches the media
 * driver. It uses no socket and no clock.
 *
 * <pre>
 *   KeyFile ---&gt; Keys: the cluster's secrets, or a client's derived keys
 *                 | keyOf(Party)
 *                 v
 *   SealedDatagram: one datagram that needs no session, such as a greeting or a probe
 *   Session: all datagrams between two processes, which carry Aeron's frames
 *                 ^
 *   Sessions: runs handshakes, and finds sessions by id and by address
 * </pre>
 * May import: protocol.
 */
@Internal
package io.synod.transport.keys;

import io.synod.annotation.Internal;
