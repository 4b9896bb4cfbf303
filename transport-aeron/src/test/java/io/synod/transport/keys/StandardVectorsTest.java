// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.keys;

import java.util.Arrays;
import java.util.HexFormat;

import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

/** The examples of the standards. */
final class StandardVectorsTest
{
    private static byte[] hex(final String digits)
    {
        return HexFormat.of().parseHex(digits);
    }

    /** RFC 5869, A.1. */
    @Test
    void keysAreDerivedAsInTheFirstExample()
    {
        final byte[] key = Hkdf.extract(hex("000102030405060708090a0b0c"), hex("0b".repeat(22)));

        assertArrayEquals(hex("077709362c2e32df0ddc3f0dc47bba6390b6c73bb50f9c3122ec844ad7c2b3e5"), key);
        assertArrayEquals(
            hex("3cb25f25faacd57a90434f64d0362f2a2d2d0a90cf1a5a4c5db02d56ecc4c5bf34007208d5b887185865"),
            Hkdf.expand(key, hex("f0f1f2f3f4f5f6f7f8f9"), 42));
    }

    /** RFC 5869, A.3: without salt and info. */
    @Test
    void keysAreDerivedWithoutSalt()
    {
        final byte[] key = Hkdf.extract(new byte[Hkdf.HASH_LENGTH], hex("0b".repeat(22)));

        assertArrayEquals(
            hex("8da4e775a563c18f715f802a063c5a31b8a11f5c5ee1879ec3454e5f3c738d2d9d201395faa4b61a96c8"),
            Hkdf.expand(key, new byte[0], 42));
    }

    /** "The Galois/Counter Mode of Operation" (McGrew, Viega), test case 16. */
    @Test
    void bytesAreSealedAsInTheLastExampleWithAnUsualNonce()
    {
        final Aead aead = new Aead(hex("feffe9928665731c6d6a8f9467308308feffe9928665731c6d6a8f9467308308"));
        final byte[] nonce = hex("cafebabefacedbaddecaf888");
        final byte[] head = hex("feedfacedeadbeeffeedfacedeadbeefabaddad2");
        final byte[] plain = hex("d9313225f88406e5a55909c5aff5269a86a7a9531534f7da2e4c303d8a318a721c3c0c95956809532f" +
            "cf0e2449a6b525b16aedf5aa0de657ba637b39");
        final byte[] sealed = hex("522dc1f099567d07f47f37a32a84427d643a8cdcbfe5c0c97598a2bd2555d1aa8cb08e48590dbb3da" +
            "7b08b1056828838c5f61e6393ba7a0abcc9f66276fc6ece0f4e1768cddf8853bb2d551b");

        final byte[] out = Arrays.copyOf(head, head.length + sealed.length);
        assertEquals(out.length, aead.seal(nonce, head.length, plain, plain.length, out));
        assertArrayEquals(sealed, Arrays.copyOfRange(out, head.length, out.length));

        final byte[] opened = new byte[plain.length];
        assertEquals(plain.length, aead.open(nonce, head.length, out, out.length, opened));
        assertArrayEquals(plain, opened);
        out[0]++;
        assertEquals(Aead.NOT_AUTHENTIC, aead.open(nonce, head.length, out, out.length, opened), "the head counts too");
    }

    @Test
    void aNonceArrayMayBeReusedButItsValueMayNot()
    {
        final Aead aead = new Aead(new byte[Keys.LENGTH]);
        final byte[] nonce = new byte[Aead.NONCE_LENGTH];
        final byte[] out = new byte[1 + Aead.TAG_LENGTH];

        aead.seal(nonce, 0, new byte[1], 1, out);
        nonce[0]++;
        assertEquals(out.length, aead.seal(nonce, 0, new byte[1], 1, out));
        assertThrows(IllegalStateException.class, () -> aead.seal(nonce, 0, new byte[1], 1, out));
    }
}
