// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cli;

import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

import io.synod.client.catalog.LogNames;

/** Reads the name of a log on the command line. */
public final class LogNameOption implements ITypeConverter<String>
{
    @Override
    public String convert(final String text)
    {
        try
        {
            return LogNames.check(text);
        }
        catch (final IllegalArgumentException ex)
        {
            throw new TypeConversionException(ex.getMessage());
        }
    }
}
