// SPDX-License-Identifier: Apache-2.0
package io.synod.services.contract;

import java.util.Set;

import io.synod.SynodException;
import io.synod.failure.Reason;

/**
 * An error response that Synod gives instead of the service. Its code starts with {@code @}, unlike the name of a
 * declared exception. The message must be the same in all versions of a service's code.
 */
public final class Refusal extends Exception
{
    public static final String MALFORMED = "@malformed";
    public static final String INACTIVE = "@inactive";
    public static final String IS_COMMAND = "@is-command";
    public static final String DENIED = "@denied";
    public static final String FULL = "@full";
    public static final String TOO_LONG = "@too-long";
    public static final String KEY_REUSED = "@key-reused";

    /** The method has thrown an exception that it does not declare, or its result cannot be encoded. */
    public static final String FAILED = "@failed";

    private static final long serialVersionUID = 1;
    private static final int MAX_MESSAGE_LENGTH = 4000;

    /** The JIT compiler drops the messages of these exceptions in hot code, so members would disagree about them. */
    private static final Set<Class<?>> THROWN_BY_JVM = Set.of(NullPointerException.class, ArithmeticException.class,
        ArrayIndexOutOfBoundsException.class, ArrayStoreException.class, ClassCastException.class);

    public final String code;
    /** The fields of a declared exception, as a JSON object; null if there are none. */
    public final String fields;

    public Refusal(final String code, final String message)
    {
        this(code, message, null);
    }

    public Refusal(final String code, final String message, final String fields)
    {
        super(message, null, false, false);
        this.code = code;
        this.fields = fields;
    }

    public static Refusal inactive(final String what)
    {
        return new Refusal(INACTIVE, "the service's active version does not have " + what +
            ": check its spelling and case, or wait until all members are upgraded and the new version is active. " +
            "If it has been retired, upgrade this client");
    }

    public static Refusal wrongShape()
    {
        return new Refusal(Refusal.MALFORMED, "a request must have the form {\"method\":[arguments]}");
    }

    public static Refusal ofArgument(final ServiceMethod method, final int index, final String type, final String why)
    {
        return new Refusal(
            MALFORMED, "argument " + (index + 1) + " of " + method.name + " is not a valid " + type + why);
    }

    public static String describe(final Throwable thrown)
    {
        final String message = thrown == null ? null : messageOf(thrown);
        return (thrown == null ? "" : thrown.getClass().getSimpleName()) + (message == null ? "" : ": " + message);
    }

    /** Returns a message that is the same on all members; null if there is none. */
    public static String messageOf(final Throwable thrown)
    {
        final String message = THROWN_BY_JVM.contains(thrown.getClass()) ? null : thrown.getMessage();
        return message != null && message.length() > MAX_MESSAGE_LENGTH ?
            message.substring(0, MAX_MESSAGE_LENGTH) + "..." : message;
    }

    /** Returns the exception for the caller. */
    public static SynodException toException(final String code, final String message, final boolean isCommand)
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
