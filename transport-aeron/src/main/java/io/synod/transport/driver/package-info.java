// SPDX-License-Identifier: Apache-2.0
/**
 * Configures and extends Aeron's media driver. No other package uses the driver's classes, or reflection on Aeron. They
 * change between Aeron's releases, so this is the package to review for a new one.
 *
 * <pre>
 *   EmbeddedDriver --- DriverContexts, BackgroundWork: all options
 *        |
 *        +--- DriverCycle                                              runs a driver that has no threads
 *        +--- SendEndpoint ----- StreamFlow, PathFlow, BurstSender     congestion control, retransmission, UDP offload
 *        +--- ReceiveEndpoint -- ReceivedStream, ReceiverFeedback      validation, NAKs, windows
 *        |       both: SealedSockets, RouteSockets                     encryption, return routes
 *        +--- InterruptProofLogs, UnusedCounters                       the driver's files
 * </pre>
 *
 * The sockets call the rest of the transport through {@link io.synod.transport.driver.SocketWatcher},
 * {@link io.synod.transport.driver.ProbeHandler} and {@link io.synod.transport.driver.RouteSockets.Client}.
 * <p>
 * May import: client, keys.
 */
@Internal
package io.synod.transport.driver;

import io.synod.annotation.Internal;
