// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import java.util.concurrent.ThreadFactory;

import io.synod.annotation.Internal;

/** Makes threads of one name. A program ends when its own threads have ended, though these still run. */
@Internal
public record Daemon(String name) implements ThreadFactory
{
    @Override
    public Thread newThread(final Runnable task)
    {
        final Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        return thread;
    }

    /** Starts a thread. */
    public static void start(final String name, final Runnable task)
    {
        new Daemon(name).newThread(task).start();
    }
}
