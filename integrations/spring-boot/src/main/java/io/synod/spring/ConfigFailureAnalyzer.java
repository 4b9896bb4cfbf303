// SPDX-License-Identifier: Apache-2.0
package io.synod.spring;

import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

import io.synod.protocol.ConfigException;

/** Prints a configuration error as Boot's short report. It has no "Action" section: the message says what to do. */
final class ConfigFailureAnalyzer extends AbstractFailureAnalyzer<ConfigException>
{
    @Override
    protected FailureAnalysis analyze(final Throwable failure, final ConfigException cause)
    {
        return new FailureAnalysis("Synod cannot start: " + cause.getMessage(), null, cause);
    }
}
