// SPDX-License-Identifier: Apache-2.0
package io.synod.client.loop;

/**
 * How handles reach one log.
 *
 * @param route            null for the main log.
 * @param maxCommandLength the limit in bytes until the leader reports its own.
 */
public record LogEndpoint(ClientLoop loop, LogRoute route, RemoteClient.Opener opener, int maxCommandLength)
{
}
