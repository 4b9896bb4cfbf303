// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.data;

import java.io.IOException;
import java.io.PipedReader;
import java.io.PipedWriter;
import java.io.PrintWriter;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import io.synod.tools.cli.StandardOutput;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Readers that pause or leave. */
@Timeout(value = 60, unit = TimeUnit.SECONDS)
final class OutputTest
{
    private static final int MORE_THAN_FITS = 1 << 15;

    @Test
    void knowsThatTheReaderIsGone() throws IOException
    {
        final PipedReader reader = new PipedReader();
        final PrintWriter out = StandardOutput.buffered(new PrintWriter(new PipedWriter(reader)));
        out.println("one");
        assertFalse(out.checkError());
        reader.close();
        out.println("two");
        assertTrue(out.checkError());
    }

    @Test
    void aReaderThatPausesIsWaitedForAtTheEndOnly() throws IOException
    {
        final PipedReader reader = new PipedReader();
        final LinePrinter printer = new LinePrinter(new PrintWriter(new PipedWriter(reader)), () -> false);
        for (int i = 0; i < MORE_THAN_FITS; i++)
        {
            printer.print("a");
        }
        assertTrue(printer.isFull());
        final int lineLength = 1 + System.lineSeparator().length();
        for (int i = 0; i < MORE_THAN_FITS * lineLength; i++)
        {
            final int read = reader.read();
            assertEquals(i % lineLength == 0, read == 'a');
        }
        printer.close();
        assertFalse(printer.isFull());
    }

    @Test
    void aReaderThatPausesIsNotWaitedForIfTheProcessEnds() throws IOException
    {
        final LinePrinter printer = new LinePrinter(new PrintWriter(new PipedWriter(new PipedReader())), () -> true);
        for (int i = 0; i < MORE_THAN_FITS; i++)
        {
            printer.print("a");
        }
        printer.close();
        assertTrue(printer.isFull());
    }
}
