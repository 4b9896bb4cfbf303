// SPDX-License-Identifier: Apache-2.0
package io.synod.handle;

/** An appender or a subscription. One thread polls it, and handlers are called during the poll. */
public interface Handle extends AutoCloseable
{
    /**
     * Whether the caller is a handler of this handle, that is, the polling thread during a poll. A handler must not
     * wait for the end of the poll.
     */
    boolean isHandling();

    /** Starts the time for which {@link #close} waits for commands, so that the waits of many handles overlap. */
    default void beginFlush()
    {
        // Most handles have no commands.
    }

    /** Makes {@link #close} neither wait for commands nor report them. */
    default void abandonCommands()
    {
        // Most handles have no commands.
    }

    /** Starts the work that {@link #close} would wait for, so that the waits of many handles overlap. */
    default void prepareClose()
    {
        // Most handles have nothing to wait for.
    }

    @Override
    void close();
}
