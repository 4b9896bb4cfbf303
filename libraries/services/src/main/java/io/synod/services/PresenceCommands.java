// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

/** The commands behind a {@link Presence}. Every service has them, with an {@code @} before their names. */
interface PresenceCommands
{
    /** Starts a presence. The token is a random number that distinguishes the holders of a name. */
    @Command
    void hold(String name, long token, long timeoutMs);

    /** Returns false if the presence has ended. */
    @Command
    boolean renew(String name, long token);

    @Command
    void release(String name, long token);
}
