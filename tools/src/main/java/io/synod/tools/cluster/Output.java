// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cluster;

import java.io.BufferedWriter;
import java.io.PrintWriter;

/** Output of commands that print much. */
public final class Output
{
    private Output()
    {
    }

    /**
     * Puts a buffer before a writer. {@code checkError} of the result also finds errors of that writer, as after the
     * reader has closed the pipe. A plain {@link PrintWriter} around another one would not see them.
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
