// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

import com.google.protobuf.ByteString;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import io.synod.CommandHandler;
import io.synod.Consistency;
import io.synod.Subscription;
import io.synod.store.Store;
import io.synod.testkit.PartialLog;

import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What a gateway takes for the users, whatever the members answer. */
final class AccessTest
{
    private static final Users USERS =
        Users.NONE.add("root", ByteString.copyFromUtf8("hash")).grant("root", "root").enable();

    private byte[] answer;
    private final Store store = Store.on(new Members());
    private final Access access = new Access(store, null, false, false);

    private final class Members extends PartialLog
    {
        @Override
        public CompletableFuture<byte[]> query(final byte[] query, final Consistency consistency)
        {
            return CompletableFuture.completedFuture(answer);
        }

        @Override
        public Subscription subscribe(final long fromSequence, final CommandHandler handler)
        {
            throw new UnsupportedOperationException();
        }

        @Override
        public void close()
        {
            // There is nothing to close.
        }
    }

    @AfterEach
    void close()
    {
        store.close();
    }

    private static byte[] answerWith(final Users users)
    {
        final byte[] bytes = users.toBytes();
        return ByteBuffer.allocate(21 + bytes.length).order(ByteOrder.LITTLE_ENDIAN)
            .put((byte)0).putLong(1).putLong(1).putInt(bytes.length).put(bytes).array();
    }

    @Test
    void usersThatCannotBeReadAreNotNone()
    {
        final byte[] whole = answerWith(USERS);
        answer = Arrays.copyOf(whole, whole.length - 1);
        assertThrows(CompletionException.class, () -> access.rights().join());
    }

    @Test
    void aMemberThatIsBehindTakesNothingBack()
    {
        answer = answerWith(USERS);
        assertTrue(access.users().join().isEnabled);
        answer = answerWith(Users.NONE.add("root", ByteString.EMPTY));
        assertNotSame(Rights.ALL, access.nearestRights().join());
    }
}
