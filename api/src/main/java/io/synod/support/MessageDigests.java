// SPDX-License-Identifier: Apache-2.0
package io.synod.support;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** Creates the message digests that every JDK has. */
public final class MessageDigests
{
    private MessageDigests()
    {
    }

    public static MessageDigest sha256()
    {
        return of("SHA-256");
    }

    public static MessageDigest of(final String algorithm)
    {
        try
        {
            return MessageDigest.getInstance(algorithm);
        }
        catch (final NoSuchAlgorithmException ex)
        {
            throw new IllegalStateException("this JDK lacks " + algorithm, ex);
        }
    }
}
