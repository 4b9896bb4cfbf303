// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator;

import java.util.concurrent.CompletableFuture;

import io.synod.Append;
import io.synod.Consistency;
import io.synod.OrderedLog;

/**
 * The log of a simulated program. Its methods never block and declare no {@link InterruptedException}, so they are easy
 * to call from callbacks.
 */
public interface ProgramLog extends OrderedLog
{
    @Override
    CompletableFuture<Long> append(byte[] command);

    @Override
    default CompletableFuture<Long> publish(final Append append)
    {
        return publishAsync(append);
    }

    @Override
    CompletableFuture<byte[]> submit(byte[] command);

    @Override
    default CompletableFuture<Void> submitWithoutAnswer(final byte[] command)
    {
        return submit(command).thenApply(answer -> null);
    }

    @Override
    CompletableFuture<byte[]> query(byte[] query, Consistency consistency);
}
