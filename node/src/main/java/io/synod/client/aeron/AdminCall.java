// SPDX-License-Identifier: Apache-2.0
package io.synod.client.aeron;

import java.util.function.Consumer;
import java.util.function.Predicate;

import io.synod.client.AdminRequests;

/**
 * What an administrator wants of a connection. The thread that polls the connection runs both parts, and cancels the
 * request when the call is over.
 *
 * @param begin  makes the request, if there is one.
 * @param isOver asked after each poll.
 */
public record AdminCall(Consumer<AdminRequests> begin, Predicate<RemoteClient> isOver)
{
}
