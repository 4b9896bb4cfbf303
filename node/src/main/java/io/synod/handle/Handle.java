// SPDX-License-Identifier: Apache-2.0
package io.synod.handle;

/** An appender or a subscription. One thread polls it, and handlers are called during the poll. */
public interface Handle extends AutoCloseable
{
    /**
     * Whether the caller is a handler of this handle, which means the polling thread during a poll. A handler must not
     * wait for the end of the poll.
     */
    boolean isHandling();

    /** Begins what {@link #close} would wait for. Many handles that are closed one after the other then wait once. */
    default void prepareClose()
    {
        // Few have to wait.
    }

    @Override
    void close();
}
