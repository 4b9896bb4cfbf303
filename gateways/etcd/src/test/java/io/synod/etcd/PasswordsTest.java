// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;

import com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

final class PasswordsTest
{
    private final Passwords direct = new Passwords(SynodServer.LOWEST_COST, Runnable::run);

    @Test
    void whoTriesManyPasswordsLeavesRoomForOthers()
    {
        final ByteString hashed = direct.hash("right").join();
        final BlockingQueue<Runnable> queue = new ArrayBlockingQueue<>(64);
        final Passwords passwords = new Passwords(SynodServer.LOWEST_COST, task ->
        {
            if (!queue.offer(task))
            {
                throw new RejectedExecutionException();
            }
        });
        for (int i = 0; i < 100; i++)
        {
            passwords.verify("10.0.0.1", "wrong", hashed).exceptionally(ex -> false);
        }
        final CompletableFuture<Boolean> other = passwords.verify("10.0.0.2", "right", hashed);
        while (!queue.isEmpty())
        {
            queue.remove().run();
        }
        assertTrue(other.join());
        final CompletableFuture<Boolean> later = passwords.verify("10.0.0.1", "right", hashed);
        queue.remove().run();
        assertTrue(later.join(), "its earlier attempts are done");
    }

    @Test
    void gatewaysHashAtEtcdsDefaultCost()
    {
        final Passwords passwords = new Passwords(GatewayConfig.listen(null).passwordCost, Runnable::run);
        assertEquals("$2a$10$", passwords.hash("").join().substring(0, 7).toStringUtf8());
    }

    @Test
    void theEndOfAPasswordThatIsTooLongForBcryptCounts()
    {
        final String start = "p".repeat(72);
        final ByteString hashed = direct.hash(start + "1").join();
        assertTrue(direct.verify("", start + "1", hashed).join());
        assertFalse(direct.verify("", start + "2", hashed).join());
        assertFalse(direct.verify("", start + "2", direct.hash("p").join()).join());
    }
}
