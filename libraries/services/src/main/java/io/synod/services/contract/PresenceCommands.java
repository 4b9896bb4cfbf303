// SPDX-License-Identifier: Apache-2.0
package io.synod.services.contract;

/** The commands behind a {@code Presence}. Every service has them, with an {@code @} before their names. */
public interface PresenceCommands
{
    long MIN_TIMEOUT_MS = 1000;
    long MAX_TIMEOUT_MS = 3_600_000;

    /** Starts a presence. The token is a random number that distinguishes the holders of a name. */
    void hold(String name, long token, long timeoutMs);

    /** Returns false if the presence has ended. */
    boolean renew(String name, long token);

    void release(String name, long token);
}
