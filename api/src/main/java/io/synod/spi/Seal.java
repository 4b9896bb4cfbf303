// SPDX-License-Identifier: Apache-2.0
package io.synod.spi;

import io.synod.LogOptions;

/**
 * The option with which a tool makes a named log accept no more commands. Clients keep resending theirs. The option
 * names the log's id, so that it has no effect on a copy.
 */
public final class Seal
{
    private static final String PROPERTY = "synod.sealed";

    private Seal()
    {
    }

    public static LogOptions on(final LogOptions options, final int logId)
    {
        return options.withProperty(PROPERTY, Integer.toString(logId));
    }

    public static LogOptions off(final LogOptions options)
    {
        return options.withoutProperty(PROPERTY);
    }

    public static boolean isOn(final LogOptions options, final int logId)
    {
        return options.property(PROPERTY).filter(Integer.toString(logId)::equals).isPresent();
    }
}
