// SPDX-License-Identifier: Apache-2.0
package io.synod.protocol;

/** Signals an invalid configuration. The message names the option, its value and the limit. Nothing has been opened. */
public final class ConfigException extends RuntimeException
{
    private static final long serialVersionUID = 1L;

    /** Whether restarting with the same configuration could succeed. */
    public enum Prospect
    {
        /** No: the configuration must be changed first. */
        WRONG,

        /** Possibly: the address or directory is currently in use, or a host name does not resolve yet. */
        LATER,

        /** No: the member was removed from its cluster. */
        REMOVED
    }

    private final Prospect prospect;

    public ConfigException(final String message)
    {
        this(Prospect.WRONG, message);
    }

    public ConfigException(final Prospect prospect, final String message)
    {
        super(message);
        this.prospect = prospect;
    }

    public Prospect prospect()
    {
        return prospect;
    }
}
