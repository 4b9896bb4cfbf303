// SPDX-License-Identifier: Apache-2.0
package io.synod.client.aeron;

import java.util.function.Consumer;
import java.util.function.Predicate;

import io.synod.client.AdminRequests;

/**
 * An administrative call, such as a status request, on a connection. The thread that polls the connection runs both
 * functions, and cancels the request when the call is over.
 *
 * @param begin  sends the request, if there is one.
 * @param isOver tested after each poll.
 */
public record AdminCall(Consumer<AdminRequests> begin, Predicate<RemoteClient> isOver)
{
}
