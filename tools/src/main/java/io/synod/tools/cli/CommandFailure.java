// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cli;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import io.synod.failure.Reason;
import io.synod.node.ClientConfig;
import io.synod.support.Causes;

/** An exception that ends a command with a one-line message and an exit code, without a stack trace. */
public final class CommandFailure extends RuntimeException
{
    private static final long serialVersionUID = 1;

    public final int exitCode;

    private CommandFailure(final String message, final int exitCode)
    {
        super(message);
        this.exitCode = exitCode;
    }

    /** Waits for a request to the catalog of named logs. Throws a {@code CommandFailure} if it fails or times out. */
    public static <T> T await(final CompletableFuture<T> request, final ClientConfig config, final long timeoutNs)
        throws InterruptedException
    {
        try
        {
            return request.get(timeoutNs, TimeUnit.NANOSECONDS);
        }
        catch (final TimeoutException ex)
        {
            throw new CommandFailure(
                TimeoutDiagnosis.probe(config).causeOr("the catalog of named logs gave no result within " +
                TimeOption.text(timeoutNs) + "; run 'synod doctor' to find the cause"), Exit.UNREACHABLE);
        }
        catch (final ExecutionException ex)
        {
            throw new CommandFailure(
                ex.getCause().getMessage(), Causes.reasonOf(ex) == Reason.NOT_PERMITTED ? Exit.USAGE : Exit.FINDING);
        }
    }
}
