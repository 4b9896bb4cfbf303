// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper;

import java.security.SecureRandom;
import java.util.Arrays;

import io.synod.support.MessageDigests;

/**
 * Keeps session passwords out of the log, and so out of snapshots and backups. The members get only a verifier, the
 * SHA-256 hash of the password, which they store and compare as opaque bytes. If a client presents a verifier as its
 * password, the gateway hashes it again, so a stolen verifier is useless.
 * <p>
 * Gateways of release 0.0.3 pass passwords through unchanged, and their sessions must stay usable. So a 16-byte
 * password is hashed only if it starts with a fixed tag. ZooKeeper's C client stores exactly 16 bytes, so the tag
 * cannot make the password longer, and leaves 96 random bits.
 */
final class SessionPasswords
{
    static final int LENGTH = 16;

    private static final byte[] TAG = {'S', 'y', 'n', 1};
    private static final SecureRandom RANDOM = new SecureRandom();

    private SessionPasswords()
    {
    }

    /** Returns a new tagged password, which is never stored. */
    static byte[] newPassword()
    {
        final byte[] password = new byte[LENGTH];
        RANDOM.nextBytes(password);
        System.arraycopy(TAG, 0, password, 0, TAG.length);
        return password;
    }

    /** Returns what the members get in place of a password. A client may send null as its password. */
    static byte[] verifierOf(final byte[] password)
    {
        if (isStoredUnhashed(password))
        {
            // Pass an untagged password through. It is shorter than a hash, so it cannot be a stolen verifier.
            return password;
        }
        return MessageDigests.sha256().digest(password == null ? new byte[0] : password);
    }

    private static boolean isStoredUnhashed(final byte[] password)
    {
        return password != null && password.length == LENGTH &&
            !Arrays.equals(password, 0, TAG.length, TAG, 0, TAG.length);
    }
}
