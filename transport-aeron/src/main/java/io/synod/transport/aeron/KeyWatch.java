// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import org.agrona.ErrorHandler;

import io.synod.protocol.ConfigException;
import io.synod.transport.keys.KeyFile;

/** Reads the file of keys again when it has changed, on a thread of its own, because a disk may not answer. */
final class KeyWatch implements AutoCloseable
{
    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    private final Path file;
    private final SealedSockets sockets;
    private final ErrorHandler errorHandler;
    private final Thread thread = new Daemon("synod-keys").newThread(this::run);
    private String seen;
    /** Why the file was refused last; null if it was read. New permissions can mend it without changing its state. */
    private String refusal;
    private volatile boolean isClosed;

    KeyWatch(final Path file, final SealedSockets sockets, final ErrorHandler errorHandler)
    {
        this.file = file;
        this.sockets = sockets;
        this.errorHandler = errorHandler;
        seen = state();
        thread.start();
    }

    private void run()
    {
        while (!isClosed)
        {
            LockSupport.parkNanos(INTERVAL_NS);
            final String now = state();
            if (!now.equals(seen) || refusal != null)
            {
                seen = now;
                read();
            }
        }
    }

    private void read()
    {
        try
        {
            sockets.replace(KeyFile.read(file));
            refusal = null;
        }
        catch (final ConfigException ex)
        {
            if (!ex.getMessage().equals(refusal))
            {
                refusal = ex.getMessage();
                errorHandler.onError(new IllegalStateException(refusal + "; what it held before still counts"));
            }
        }
    }

    /** A text that differs after each change of the file. */
    private String state()
    {
        try
        {
            final BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
            return attributes.lastModifiedTime() + " " + attributes.size() + " " + attributes.fileKey();
        }
        catch (final IOException ex)
        {
            return "";
        }
    }

    @Override
    public void close()
    {
        isClosed = true;
        LockSupport.unpark(thread);
    }
}
