// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import com.google.protobuf.ByteString;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertTrue;

@Tag("once")
final class PasswordsTest
{
    @Test
    void whoTriesManyPasswordsLeavesRoomForOthers()
    {
        final ByteString hashed = Passwords.hash("right").join();
        for (int i = 0; i < 100; i++)
        {
            Passwords.verify("10.0.0.1", "wrong", hashed).exceptionally(ex -> false);
        }
        assertTrue(Passwords.verify("10.0.0.2", "right", hashed).join());
        assertTrue(Passwords.verify("10.0.0.1", "right", hashed).join(), "the others are done");
    }
}
