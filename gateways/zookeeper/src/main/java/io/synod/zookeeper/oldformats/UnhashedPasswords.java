// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper.oldformats;

import java.util.Arrays;

/**
 * The session passwords that are stored as they are: those of release 0.0.3, and of upgrades from it. Their sessions
 * must stay usable, so every new password starts with a tag that tells it apart.
 */
public final class UnhashedPasswords
{
    private static final int LENGTH = 16;
    private static final byte[] TAG = {'S', 'y', 'n', 1};

    private UnhashedPasswords()
    {
    }

    /** Overwrites the start of a new password with the tag. */
    public static byte[] tagAsHashed(final byte[] password)
    {
        System.arraycopy(TAG, 0, password, 0, TAG.length);
        return password;
    }

    /** Such a password is shorter than a hash, so it cannot be a stolen verifier. */
    public static boolean isStoredUnhashed(final byte[] password)
    {
        return password != null && password.length == LENGTH &&
            !Arrays.equals(password, 0, TAG.length, TAG, 0, TAG.length);
    }
}
