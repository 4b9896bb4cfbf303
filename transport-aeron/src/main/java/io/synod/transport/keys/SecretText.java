// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.keys;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;

import io.synod.protocol.ConfigException;

/**
 * Parses the option {@code secret}, which takes the place of the cluster's key file. It is a comma-separated list of
 * secrets, with the preferred one first. The entry {@code open} means the same as that line in a {@link KeyFile}.
 */
public final class SecretText
{
    /** An eavesdropper can test guesses offline, so a password does not suffice. */
    private static final int MIN_LENGTH = 32;
    /** Of 32 random hexadecimal digits, fewer differ in only one of 25 million cases. */
    private static final int MIN_DISTINCT = 8;

    private SecretText()
    {
    }

    /** Throws {@link ConfigException} for a weak secret. The message never quotes the text. */
    public static Keys parse(final String text)
    {
        final Map<Integer, byte[]> secrets = new LinkedHashMap<>();
        boolean isOpen = false;
        for (final String entry : text.strip().split("\\s*,\\s*", -1))
        {
            if ("open".equals(entry))
            {
                isOpen = true;
            }
            else
            {
                final byte[] secret = Hkdf.derive(checked(entry).getBytes(StandardCharsets.US_ASCII), "secret text");
                secrets.put(Keys.idOf(secret), secret);
            }
        }
        if (secrets.isEmpty())
        {
            throw invalid("has only the word 'open'");
        }
        return new Keys(Party.MEMBER, secrets, Map.of(), isOpen);
    }

    private static String checked(final String entry)
    {
        if (entry.contains("${") || entry.contains("$("))
        {
            throw invalid("has a variable or a command that was not expanded");
        }
        // Other characters depend on the locale, which can turn them all into the same one.
        if (!entry.matches("[!-~]*"))
        {
            throw invalid("has a blank, or a character that is not ASCII");
        }
        if (entry.length() < MIN_LENGTH || entry.chars().distinct().count() < MIN_DISTINCT)
        {
            throw invalid("is short or repetitive, so it could be guessed");
        }
        return entry;
    }

    private static ConfigException invalid(final String problem)
    {
        return new ConfigException("the secret (SYNOD_SECRET, or the option secret) " + problem + ": use at least " +
            MIN_LENGTH + " random characters without a comma, as from 'openssl rand -hex 32'");
    }
}
