// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper;

import java.security.SecureRandom;

import io.synod.support.MessageDigests;
import io.synod.zookeeper.oldformats.UnhashedPasswords;

/**
 * Keeps session passwords out of the log, and so out of snapshots and backups. The members get only a verifier, the
 * SHA-256 hash of the password, which they store and compare as opaque bytes. If a client presents a verifier as its
 * password, the gateway hashes it again, so a stolen verifier is useless.
 */
final class SessionPasswords
{
    /** ZooKeeper's C client stores exactly this many bytes. After the tag, 96 bits are random. */
    static final int LENGTH = 16;

    private static final SecureRandom RANDOM = new SecureRandom();

    private SessionPasswords()
    {
    }

    /** Returns a new tagged password, which is never stored. */
    static byte[] newPassword()
    {
        final byte[] password = new byte[LENGTH];
        RANDOM.nextBytes(password);
        return UnhashedPasswords.tagAsHashed(password);
    }

    /** Returns what the members get in place of a password. A client may send null as its password. */
    static byte[] verifierOf(final byte[] password)
    {
        return UnhashedPasswords.isStoredUnhashed(password) ? password :
            MessageDigests.sha256().digest(password == null ? new byte[0] : password);
    }
}
