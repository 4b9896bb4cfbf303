// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.keys;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Arrays;

import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Derives keys from a secret: HKDF with SHA-256 (RFC 5869). */
final class Hkdf
{
    static final int HASH_LENGTH = 32;
    private static final String MAC = "HmacSHA256";

    private Hkdf()
    {
    }

    /** Derives a 32-byte key for a purpose and context. It reveals neither the secret nor any other derived key. */
    static byte[] derive(final byte[] secret, final String purpose, final byte[]... context)
    {
        final ByteArrayOutputStream info = new ByteArrayOutputStream();
        writeWithLength(purpose.getBytes(StandardCharsets.UTF_8), info);
        for (final byte[] part : context)
        {
            writeWithLength(part, info);
        }
        return expand(extract(new byte[HASH_LENGTH], secret), info.toByteArray(), HASH_LENGTH);
    }

    /** Prefixes each part with its length, so that different lists of parts give different bytes. */
    private static void writeWithLength(final byte[] part, final ByteArrayOutputStream out)
    {
        out.write(part.length >>> 8);
        out.write(part.length);
        out.writeBytes(part);
    }

    static byte[] extract(final byte[] salt, final byte[] secret)
    {
        return mac(salt, secret);
    }

    static byte[] expand(final byte[] key, final byte[] info, final int length)
    {
        final byte[] out = new byte[length];
        byte[] block = new byte[0];
        int done = 0;
        for (int i = 1; done < length; i++)
        {
            final byte[] input = Arrays.copyOf(block, block.length + info.length + 1);
            System.arraycopy(info, 0, input, block.length, info.length);
            input[input.length - 1] = (byte)i;
            block = mac(key, input);
            final int count = Math.min(block.length, length - done);
            System.arraycopy(block, 0, out, done, count);
            done += count;
        }
        return out;
    }

    private static byte[] mac(final byte[] key, final byte[] data)
    {
        try
        {
            final Mac mac = Mac.getInstance(MAC);
            mac.init(new SecretKeySpec(key, MAC));
            return mac.doFinal(data);
        }
        catch (final GeneralSecurityException ex)
        {
            throw new IllegalStateException("this JDK has no " + MAC + ", which all have to have", ex);
        }
    }
}
