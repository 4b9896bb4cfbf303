// SPDX-License-Identifier: Apache-2.0
package io.synod.server;

import java.util.stream.Stream;

import io.synod.protocol.ConfigException;

/**
 * The stored formats that a client can read. A client declares its level with the version of its schema. Release 0.3.0
 * has the version of 0.2.0, so only 1.0.0 is certain to read the formats that 0.3.0 has added.
 */
public enum ReaderLevel
{
    ANY("0.0.1", 0),
    /** Clients below this level certainly misread batches and compacted topics. */
    UNDECLARED("0.2.0", 4),
    DECLARED("1.0.0", 5);

    private final String release;
    private final int version;

    ReaderLevel(final String release, final int version)
    {
        this.release = release;
        this.version = version;
    }

    /** Parses the value of an option, which is the first release of a level. */
    public static ReaderLevel parse(final String option, final String release)
    {
        return Stream.of(values()).filter(level -> level.release.equals(release)).findAny().orElseThrow(() ->
            new ConfigException(option + "=" + release + " must be 0.0.1, 0.2.0 or 1.0.0, because members " +
            "cannot tell the clients of other releases apart"));
    }

    public String release()
    {
        return release;
    }

    boolean admits(final int schemaVersion)
    {
        return schemaVersion >= version;
    }
}
