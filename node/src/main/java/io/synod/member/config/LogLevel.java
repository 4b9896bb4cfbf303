// SPDX-License-Identifier: Apache-2.0
package io.synod.member.config;

import java.lang.System.Logger.Level;

/** The lowest level of the events that a member logs. */
public enum LogLevel
{
    INFO(Level.INFO), WARNING(Level.WARNING), ERROR(Level.ERROR);

    private final Level lowest;

    LogLevel(final Level lowest)
    {
        this.lowest = lowest;
    }

    public boolean includes(final Level level)
    {
        return level.getSeverity() >= lowest.getSeverity();
    }
}
