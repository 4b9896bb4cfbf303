// SPDX-License-Identifier: Apache-2.0
package io.synod.services.calls;

import java.io.IOException;

import io.synod.services.json.JsonText;
import io.synod.support.Causes;

/** A value cannot be written unchanged, or JSON does not fit its type. The message is the same on all members. */
public final class CodecException extends IOException
{
    private static final long serialVersionUID = 1;

    private final String inactivePart;
    private String path = "";

    CodecException(final String why)
    {
        this(why, null, null);
    }

    private CodecException(final String why, final Throwable thrown, final String inactivePart)
    {
        super(why, thrown);
        this.inactivePart = inactivePart;
    }

    /** {@code thrown} comes from the code of the application or of a library. */
    static CodecException thrownBy(final String why, final Throwable thrown)
    {
        rethrowErrors(thrown);
        return new CodecException(why, thrown, null);
    }

    /** An error such as a full heap does not happen on all members, so it must not become a response. */
    public static void rethrowErrors(final Throwable thrown)
    {
        Causes.chainOf(thrown).filter(Error.class::isInstance).findFirst().ifPresent(error ->
        {
            throw (Error)error;
        });
    }

    static CodecException inactive(final String type, final String name)
    {
        final String part = type + "." + JsonText.abridged(name);
        return new CodecException(part + " is not in the active version", null, part);
    }

    /** The field, enum constant or subtype that the active version lacks; null if that is not the cause. */
    public String inactivePart()
    {
        return inactivePart;
    }

    /** Adds a step, such as {@code .price}, to the start of the path. */
    CodecException at(final String step)
    {
        path = JsonText.abridged(step + path);
        return this;
    }

    /** Returns the place and the reason, such as {@code " at .price: expected long"}. */
    public String detail()
    {
        return (path.isEmpty() ? "" : " at " + path) + ": " + super.getMessage();
    }

    @Override
    public String getMessage()
    {
        return (path.isEmpty() ? "" : "at " + path + ", ") + super.getMessage();
    }
}
