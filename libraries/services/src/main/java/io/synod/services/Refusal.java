// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import io.synod.SynodException;
import io.synod.failure.Reason;

/**
 * An error response that Synod gives instead of the service. Its code starts with {@code @}, unlike the name of a
 * declared exception. The message must be the same in all versions of a service's code.
 */
final class Refusal extends Exception
{
    static final String MALFORMED = "@malformed";
    static final String INACTIVE = "@inactive";
    static final String IS_COMMAND = "@is-command";
    static final String DENIED = "@denied";
    static final String FULL = "@full";
    static final String TOO_LONG = "@too-long";
    static final String KEY_REUSED = "@key-reused";

    /** The method has thrown an exception that it does not declare, or its result cannot be encoded. */
    static final String FAILED = "@failed";

    private static final long serialVersionUID = 1;

    final String code;
    /** The fields of a declared exception, as a JSON object; null if there are none. */
    final String fields;

    Refusal(final String code, final String message)
    {
        this(code, message, null);
    }

    Refusal(final String code, final String message, final String fields)
    {
        super(message, null, false, false);
        this.code = code;
        this.fields = fields;
    }

    static Refusal inactive(final String what)
    {
        return new Refusal(INACTIVE, "the service's active version does not have " + what +
            ": check its spelling and case, or wait until all members are upgraded and the new version is active. " +
            "If it has been retired, upgrade this client");
    }

    static Refusal ofArgument(final ServiceMethod method, final int index, final String type, final String why)
    {
        return new Refusal(
            MALFORMED, "argument " + (index + 1) + " of " + method.name + " is not a valid " + type + why);
    }

    /** Returns the exception for the caller. */
    static SynodException toException(final String code, final String message, final boolean isCommand)
    {
        return switch (code)
        {
            case MALFORMED, IS_COMMAND -> new SynodException(Reason.UNDECODABLE, message);
            case INACTIVE -> new SynodException(Reason.UNSUPPORTED, message);
            case DENIED -> new SynodException(Reason.NOT_PERMITTED, message);
            case FULL -> new SynodException(Reason.LIMIT_REACHED, message);
            case TOO_LONG -> new SynodException(Reason.TOO_LONG, message);
            case KEY_REUSED -> new SynodException(Reason.MISUSE, message);
            default ->
            {
                final String text = code.equals(FAILED) ? message : code + ": " + message;
                yield isCommand ? SynodException.unsafeToRetry(Reason.REJECTED, text, null) :
                    new SynodException(Reason.QUERY_FAILED, text);
            }
        };
    }
}
