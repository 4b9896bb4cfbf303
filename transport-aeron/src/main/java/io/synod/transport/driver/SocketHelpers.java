// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.driver;

/**
 * The objects that all sockets of one media driver share.
 *
 * @param sleeper null if the driver has dedicated threads, or runs elsewhere.
 * @param sealed  null without a key file.
 * @param bursts  null without UDP offload, or if the driver runs elsewhere.
 * @param cycle   null if {@code sleeper} is.
 */
public record SocketHelpers(
    SocketWatcher sleeper,
    ProbeHandler probes,
    SealedSockets sealed,
    RouteSockets routes,
    BurstSender bursts,
    DriverCycle cycle)
{
}
