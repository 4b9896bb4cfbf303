// SPDX-License-Identifier: Apache-2.0
package io.synod.protocol;

import io.synod.failure.Reason;
import io.synod.failure.SynodFailure;

/** Signals an invalid configuration. The message names the option, its value and the limit. Nothing has been opened. */
public final class ConfigException extends RuntimeException implements SynodFailure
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
    private final Reason reason;

    public ConfigException(final String message)
    {
        this(Prospect.WRONG, message);
    }

    public ConfigException(final Prospect prospect, final String message)
    {
        this(prospect, Reason.INVALID_CONFIG, message);
    }

    private ConfigException(final Prospect prospect, final Reason reason, final String message)
    {
        super(message);
        this.prospect = prospect;
        this.reason = reason;
    }

    /** Returns an exception for credentials that lack the right to an operation. */
    public static ConfigException notPermitted(final String message)
    {
        return new ConfigException(Prospect.WRONG, Reason.NOT_PERMITTED, message);
    }

    public Prospect prospect()
    {
        return prospect;
    }

    @Override
    public Reason reason()
    {
        return reason;
    }
}
