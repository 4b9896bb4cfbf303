// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cli;

import java.io.BufferedWriter;
import java.io.PrintWriter;

/** Buffered output for commands that print many lines. */
public final class Output
{
    private Output()
    {
    }

    /**
     * Wraps a writer in a buffer. Unlike with a plain nested {@link PrintWriter}, the result's {@code checkError} also
     * reports errors of the underlying writer, such as a closed pipe.
     */
    public static PrintWriter buffered(final PrintWriter below)
    {
        return new PrintWriter(new BufferedWriter(below))
        {
            @Override
            public boolean checkError()
            {
                flush();
                return below.checkError();
            }
        };
    }
}
