// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.util.Set;

import io.synod.services.calls.CodecException;

/** Counts and logs the exceptions of a service that do not stop the member. */
final class Failures
{
    private static final System.Logger LOG = System.getLogger(Service.class.getName());
    private static final int ALWAYS_LOGGED = 10;
    private static final int MAX_MESSAGE_LENGTH = 4000;

    /** The JIT compiler drops the messages of these exceptions in hot code, so members would disagree about them. */
    private static final Set<Class<?>> THROWN_BY_JVM = Set.of(NullPointerException.class, ArithmeticException.class,
        ArrayIndexOutOfBoundsException.class, ArrayStoreException.class, ClassCastException.class);

    private long count;
    private String last = "";

    static String describe(final Throwable thrown)
    {
        final String message = thrown == null ? null : messageOf(thrown);
        return (thrown == null ? "" : thrown.getClass().getSimpleName()) + (message == null ? "" : ": " + message);
    }

    /** Returns a message that is the same on all members; null if there is none. */
    static String messageOf(final Throwable thrown)
    {
        final String message = THROWN_BY_JVM.contains(thrown.getClass()) ? null : thrown.getMessage();
        return message != null && message.length() > MAX_MESSAGE_LENGTH ?
            message.substring(0, MAX_MESSAGE_LENGTH) + "..." : message;
    }

    /** Clients can cause failures at will, so only the first ones are logged, and then ever fewer. */
    void add(final String where, final Exception thrown)
    {
        CodecException.rethrowErrors(thrown);
        count++;
        last = where + ": " + describe(thrown);
        if (count <= ALWAYS_LOGGED || Long.bitCount(count) == 1)
        {
            LOG.log(System.Logger.Level.WARNING, "the service has failed in " + where + " (failure " + count +
                " since startup). Changes that it made before the exception remain", thrown);
        }
    }

    long count()
    {
        return count;
    }

    String last()
    {
        return last;
    }
}
