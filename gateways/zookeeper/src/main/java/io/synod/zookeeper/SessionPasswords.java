// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper;

import java.security.SecureRandom;
import java.util.Arrays;

import io.synod.support.MessageDigests;

/**
 * Keeps session passwords out of the log, and so out of snapshots and backups. The members get only a verifier, the
 * SHA-256 hash of the password, which they store and compare as opaque bytes. A client that presents a verifier has it
 * hashed again, so reading it is of no use.
 * <p>
 * Gateways of release 0.0.3 pass passwords through unchanged, and their sessions must stay usable. A password therefore
 * starts with a fixed tag if it is to be hashed. The remaining 96 bits are random: ZooKeeper's C client has room for
 * exactly 16 bytes.
 */
final class SessionPasswords
{
    static final int LENGTH = 16;

    private static final byte[] TAG = {'S', 'y', 'n', 1};
    private static final SecureRandom RANDOM = new SecureRandom();

    private SessionPasswords()
    {
    }

    /** A password that only its client ever knows. */
    static byte[] newPassword()
    {
        final byte[] password = newPlainPassword();
        System.arraycopy(TAG, 0, password, 0, TAG.length);
        return password;
    }

    /** A password that is stored as it is, so that a gateway of release 0.0.3 can resume the session. */
    static byte[] newPlainPassword()
    {
        final byte[] password = new byte[LENGTH];
        RANDOM.nextBytes(password);
        return password;
    }

    /** What the members get in place of a password. It may be null, as clients can send that. */
    static byte[] verifierOf(final byte[] password)
    {
        if (password != null && password.length == LENGTH &&
            !Arrays.equals(password, 0, TAG.length, TAG, 0, TAG.length))
        {
            // No hash has this length, so this cannot be the verifier of another password.
            return password;
        }
        return MessageDigests.sha256().digest(password == null ? new byte[0] : password);
    }
}
