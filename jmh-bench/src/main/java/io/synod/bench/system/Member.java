// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.system;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;

import org.agrona.CloseHelper;

/** A cluster member of a benchmarked system, which this process runs. */
public interface Member extends AutoCloseable
{
    /** Whether this member believes that it leads. The caller is not one of the member's own threads. */
    boolean isLeader();

    /** Stops the member cleanly. */
    @Override
    void close();

    /** Runs another system's server as a child process. The server is killed when this process exits or crashes. */
    static Member ofProgram(final List<String> command, final Path log, final BooleanSupplier isLeader)
        throws IOException
    {
        // The shell kills the server when the pipe to its input closes.
        final ProcessBuilder builder =
            new ProcessBuilder("/bin/sh", "-c", "\"$@\" & server=$!; cat > /dev/null; kill -9 $server", "sh");
        builder.command().addAll(command);
        final Process shell = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
        return of(isLeader, () ->
        {
            CloseHelper.quietClose(shell.getOutputStream());
            shell.onExit().join();
        });
    }

    static Member of(final BooleanSupplier isLeader, final Runnable close)
    {
        return new Member()
        {
            @Override
            public boolean isLeader()
            {
                return isLeader.getAsBoolean();
            }

            @Override
            public void close()
            {
                close.run();
            }
        };
    }
}
