// SPDX-License-Identifier: Apache-2.0
package io.synod.client.logs;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Test;

import io.synod.client.Members;
import io.synod.client.futures.Callbacks;
import io.synod.client.loop.ClientLoop;
import io.synod.client.loop.FakeTransport;
import io.synod.transport.keys.Party;

import static org.junit.jupiter.api.Assertions.assertFalse;

final class LogDescriberTest
{
    /** An asynchronous stage passes a failure on in the thread that has completed the stage before it. */
    @Test
    void theCallbacksOfAFailureDoNotRunOnTheLoop() throws Exception
    {
        final FakeTransport transport = new FakeTransport();
        final ClientLoop loop = transport.newLoop();
        final LogConnector connector = new LogConnector(
            new LogConnector.Owner("the client", Party.MEMBER, false, Members.NOBODY, 1), loop, Callbacks.onThreads());
        transport.opening = CompletableFuture.failedFuture(new IllegalStateException("no such host"));
        final CompletableFuture<Boolean> wasOnLoop = new LogDescriber(connector, null).describeListed(List.of())
            .handle((described, failure) -> failure == null || loop.isInside());

        loop.doWork();

        assertFalse(wasOnLoop.get(10, TimeUnit.SECONDS));
    }
}
