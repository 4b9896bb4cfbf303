// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Map;

import javax.security.auth.x500.X500Principal;

/**
 * Extracts the common name from a certificate's subject. As in etcd, the last one is used if there are several. This
 * class parses the DER encoding, because the JDK's text form changes the order of the subject's attributes.
 */
final class CommonName
{
    /** Object identifier 2.5.4.3. */
    private static final ByteBuffer TYPE = ByteBuffer.wrap(new byte[]{0x55, 4, 3});
    /** By ASN.1 tag: UTF8String, NumericString, PrintableString, T61String, IA5String and BMPString. */
    private static final Map<Integer, Charset> CHARSETS = Map.of(12, StandardCharsets.UTF_8,
        18, StandardCharsets.US_ASCII, 19, StandardCharsets.US_ASCII, 20, StandardCharsets.ISO_8859_1,
        22, StandardCharsets.US_ASCII, 30, StandardCharsets.UTF_16BE);
    private static final int LONG_FORM = 0x80;

    private CommonName()
    {
    }

    /** Returns an empty string if the subject has no common name, or the last one is not text. */
    static String of(final X500Principal subject)
    {
        String last = "";
        final ByteBuffer names = next(ByteBuffer.wrap(subject.getEncoded()));
        while (names.hasRemaining())
        {
            final ByteBuffer attributes = next(names);
            while (attributes.hasRemaining())
            {
                final ByteBuffer attribute = next(attributes);
                if (next(attribute).equals(TYPE))
                {
                    final Charset charset = CHARSETS.get((int)attribute.get(attribute.position()));
                    last = charset == null ? "" : charset.decode(next(attribute)).toString();
                }
            }
        }
        return last;
    }

    /** Consumes an element and returns its content. The JDK has already validated the encoding. */
    private static ByteBuffer next(final ByteBuffer in)
    {
        in.get();
        final int first = Byte.toUnsignedInt(in.get());
        int length = first < LONG_FORM ? first : 0;
        for (int left = first - LONG_FORM; left > 0; left--)
        {
            length = length << Byte.SIZE | Byte.toUnsignedInt(in.get());
        }
        final ByteBuffer content = in.slice(in.position(), length);
        in.position(in.position() + length);
        return content;
    }
}
