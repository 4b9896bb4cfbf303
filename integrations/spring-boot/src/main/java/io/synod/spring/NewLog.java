// SPDX-License-Identifier: Apache-2.0
package io.synod.spring;

import java.util.Objects;

import io.synod.LogOptions;

/**
 * A bean of this type declares a named log, which the application creates at startup unless it exists. Startup fails
 * if it exists with other options; see {@link io.synod.NamedLogs#createIfAbsent}.
 *
 * @param name    the log's name.
 * @param options its replicas, retention and state machine.
 */
public record NewLog(String name, LogOptions options)
{
    /** Rejects null. */
    public NewLog
    {
        Objects.requireNonNull(name, "name must not be null");
        Objects.requireNonNull(options, "options must not be null");
    }
}
