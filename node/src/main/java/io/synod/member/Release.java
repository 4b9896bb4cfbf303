// SPDX-License-Identifier: Apache-2.0
package io.synod.member;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/** Provides the name of the running release, which the build has recorded: the version, and the commit if known. */
public final class Release
{
    /** For example {@code 2.0.0-SNAPSHOT+9dd17b4c}. */
    public static final String NAME = read();

    private Release()
    {
    }

    private static String read()
    {
        try (InputStream in = Release.class.getResourceAsStream("release"))
        {
            return in == null ? "unknown" : new String(in.readAllBytes(), StandardCharsets.US_ASCII).strip();
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }
}
