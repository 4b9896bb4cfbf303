// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

import org.agrona.ErrorHandler;

import io.synod.protocol.ConfigException;
import io.synod.support.Daemon;
import io.synod.transport.keys.KeyFile;
import io.synod.transport.keys.Keys;
import io.synod.transport.keys.Sessions;

/** Reloads the key file when it changes. Uses a dedicated thread, because the disk may stall. */
final class KeyWatch implements AutoCloseable
{
    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    private final Path file;
    private final Sessions sessions;
    private final ErrorHandler errorHandler;
    private final Thread thread = new Daemon("synod-keys").newThread(this::run);
    private volatile KeyFileState state;
    private volatile boolean isClosed;

    KeyWatch(final Path file, final Sessions sessions, final ErrorHandler errorHandler)
    {
        this.file = file;
        this.sessions = sessions;
        this.errorHandler = errorHandler;
        state = new KeyFileState(sessions.keys(), null);
        thread.start();
    }

    KeyFileState state()
    {
        return state;
    }

    private void run()
    {
        // The file may have changed since it was first read, while the media driver was starting.
        String seen = version();
        load(keys -> keys.fingerprint() != state.keys().fingerprint());
        LockSupport.parkNanos(INTERVAL_NS);
        while (!isClosed)
        {
            final String now = version();
            // Always retry a rejected file: fixing its permissions does not change the result of version().
            if (!now.equals(seen) || state.problem() != null)
            {
                seen = now;
                load(keys -> true);
            }
            LockSupport.parkNanos(INTERVAL_NS);
        }
    }

    private void load(final Predicate<Keys> isWanted)
    {
        try
        {
            final Keys keys = KeyFile.read(file);
            if (state.keys().party().isMember() && !keys.party().isMember())
            {
                reject("keys=" + file + " now holds a client's credentials: restore the cluster's key file");
            }
            else if (isWanted.test(keys))
            {
                sessions.replace(keys);
                state = new KeyFileState(keys, null);
            }
        }
        catch (final ConfigException ex)
        {
            reject(ex.getMessage());
        }
    }

    private void reject(final String problem)
    {
        if (!problem.equals(state.problem()) && !isClosed)
        {
            state = new KeyFileState(state.keys(), problem);
            errorHandler.onError(new IllegalStateException(problem + "; the previous contents remain in use"));
        }
    }

    /** Returns a string that changes whenever the file does. */
    private String version()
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
