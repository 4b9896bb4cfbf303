// SPDX-License-Identifier: Apache-2.0
package io.synod;

/**
 * The client that sent a command or query, as its credentials describe it. The member that received the request has
 * verified every field. See {@link StateLimit#authorize}.
 *
 * @param name          the client's name, as given to {@code synod keys client}; never empty. It stays the same when
 *                      the cluster's secret is rotated, so it is suitable for recording who owns something.
 * @param prefix        the key prefix to which the client is restricted; empty if it is not restricted.
 * @param mayAppend     whether the client has the right {@code append}.
 * @param mayRead       whether the client has the right {@code read}. If not, replies must not reveal stored data.
 * @param mayAdminister whether the client has the right {@code administer}.
 */
public record Caller(String name, String prefix, boolean mayAppend, boolean mayRead, boolean mayAdminister)
{
}
