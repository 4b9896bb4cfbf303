// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import io.synod.annotation.Internal;

/** The methods in which a state machine can be stuck. The ordinal is the wire encoding, so add new ones at the end. */
@Internal
public enum MachineMethod
{
    NONE(""),
    /** A method that only a later release knows. */
    OTHER("one of its methods"),
    ON_START("onStart"),
    ON_COMMAND("onCommand"),
    ON_TIMER("onTimer"),
    ON_RESTORED("onRestored"),
    ON_QUERY("onQuery"),
    IS_SHORT("isShort"),
    DIGEST("digest"),
    SNAPSHOT("snapshot"),
    RESTORE("restore"),
    TABLES("tables"),
    RECLAIM("reclaim"),
    ON_UPGRADE("onUpgrade");

    private static final MachineMethod[] ALL = values();

    private final String javaName;

    MachineMethod(final String javaName)
    {
        this.javaName = javaName;
    }

    /** The name in the source code. */
    public String javaName()
    {
        return javaName;
    }

    /** Whether a running member of this release can be stuck in this method. */
    public boolean canBeStuck()
    {
        return compareTo(ON_START) > 0;
    }

    /** Returns the method with a wire code, or {@link #OTHER} if the code is unknown. */
    public static MachineMethod of(final int code)
    {
        return code < 0 || code >= ALL.length ? OTHER : ALL[code];
    }
}
