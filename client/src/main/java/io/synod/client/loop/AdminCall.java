// SPDX-License-Identifier: Apache-2.0
package io.synod.client.loop;

import java.util.function.Consumer;
import java.util.function.Predicate;

import io.synod.client.AdminRequests;

/**
 * An administrative call, such as a status request, on a connection. The loop runs both functions, which must
 * not block, and cancels the request when the call is over.
 *
 * @param begin  sends the request, if there is one.
 * @param isOver tested at each visit.
 */
public record AdminCall(Consumer<AdminRequests> begin, Predicate<RemoteClient> isOver)
{
}
