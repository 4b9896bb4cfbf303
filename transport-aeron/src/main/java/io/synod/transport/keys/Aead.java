// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.keys;

import java.security.GeneralSecurityException;
import java.util.Arrays;

import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/** Encrypts and authenticates bytes with one AES-256-GCM key. The caller must never repeat a nonce. */
final class Aead
{
    static final int TAG_LENGTH = 16;
    static final int NOT_AUTHENTIC = -1;
    static final int NONCE_LENGTH = 12;

    private final SecretKeySpec key;
    private final Cipher cipher;
    private final Parameters parameters = new Parameters();

    /** Reusable cipher parameters, which save an object and a copy of the nonce for each datagram. */
    private static final class Parameters extends GCMParameterSpec
    {
        private byte[] nonce;

        private Parameters()
        {
            super(TAG_LENGTH * Byte.SIZE, new byte[NONCE_LENGTH]);
        }

        private Parameters with(final byte[] newNonce)
        {
            nonce = newNonce;
            return this;
        }

        /** Returns a copy of the nonce, because the JDK keeps the array in order to reject a repeated nonce. */
        @Override
        public byte[] getIV()
        {
            return Arrays.copyOf(nonce, NONCE_LENGTH);
        }
    }

    Aead(final byte[] key)
    {
        this.key = new SecretKeySpec(key, "AES");
        try
        {
            cipher = Cipher.getInstance("AES/GCM/NoPadding");
        }
        catch (final GeneralSecurityException ex)
        {
            throw new IllegalStateException("this JDK has no AES/GCM, which all have to have", ex);
        }
    }

    /**
     * Encrypts {@code in} into {@code out} after the header that {@code out} already contains. The header is
     * authenticated too. Returns the total length.
     */
    int seal(final byte[] nonce, final int headLength, final byte[] in, final int length, final byte[] out)
    {
        try
        {
            cipher.init(Cipher.ENCRYPT_MODE, key, parameters.with(nonce));
            cipher.updateAAD(out, 0, headLength);
            return headLength + cipher.doFinal(in, 0, length, out, headLength);
        }
        catch (final GeneralSecurityException ex)
        {
            throw new IllegalStateException("cannot seal " + length + " bytes", ex);
        }
    }

    /** Authenticates {@code in} and decrypts what follows its header. Returns the length, or {@link #NOT_AUTHENTIC}. */
    int open(final byte[] nonce, final int headLength, final byte[] in, final int length, final byte[] out)
    {
        if (length < headLength + TAG_LENGTH)
        {
            return NOT_AUTHENTIC;
        }
        try
        {
            cipher.init(Cipher.DECRYPT_MODE, key, parameters.with(nonce));
            cipher.updateAAD(in, 0, headLength);
            return cipher.doFinal(in, headLength, length - headLength, out, 0);
        }
        catch (final AEADBadTagException ex)
        {
            return NOT_AUTHENTIC;
        }
        catch (final GeneralSecurityException ex)
        {
            throw new IllegalStateException("cannot open " + length + " bytes", ex);
        }
    }
}
