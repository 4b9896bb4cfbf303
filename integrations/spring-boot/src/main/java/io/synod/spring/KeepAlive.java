// SPDX-License-Identifier: Apache-2.0
package io.synod.spring;

import java.util.concurrent.CompletableFuture;

/** A non-daemon thread, so that an application that only listens does not exit when its {@code main} returns. */
final class KeepAlive
{
    private final String name;
    private volatile CompletableFuture<Void> released = new CompletableFuture<>();

    KeepAlive(final String name)
    {
        this.name = name;
    }

    void keepIf(final boolean isNeeded)
    {
        if (isNeeded)
        {
            release();
            released = new CompletableFuture<>();
            final Thread thread = new Thread(released::join, name);
            thread.setDaemon(false);
            thread.start();
        }
    }

    void release()
    {
        released.complete(null);
    }
}
