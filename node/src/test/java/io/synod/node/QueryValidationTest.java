// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

import org.junit.jupiter.api.Test;

import io.synod.Consistency;
import io.synod.ReplicatedStateMachine;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.support.Causes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

class QueryValidationTest
{
    @Test
    void validatesAQueryBeforeItStartsTheFuturesClient() throws InterruptedException
    {
        // A closed client opens no socket, and throws as soon as a request needs a connection.
        final SynodClient client = SynodClient.builder("0=127.0.0.1:1").connect();
        client.close();
        assertThrows(SynodException.class, () -> client.query(new byte[1], Consistency.LOCAL).join());

        final byte[] tooLong = new byte[ReplicatedStateMachine.Query.MAX_LENGTH + 1];
        for (final CompletableFuture<byte[]> future : List.of(
            client.query(tooLong, Consistency.LOCAL),
            client.query(tooLong, Consistency.LOCAL, (answer, ex) -> CompletableFuture.completedFuture(answer)),
            client.queryAsync(tooLong, Consistency.LOCAL)))
        {
            assertEquals(Reason.TOO_LONG, Causes.reasonOf(assertThrows(ExecutionException.class, future::get)));
        }
        assertThrows(NullPointerException.class, () -> client.query(null, Consistency.LOCAL).join());
        assertThrows(NullPointerException.class, () -> client.queryAsync(new byte[1], null).join());
    }
}
