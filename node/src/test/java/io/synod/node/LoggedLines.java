// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/** Collects what Synod logs until it is closed. */
final class LoggedLines extends Handler implements AutoCloseable
{
    private final Logger logger = Logger.getLogger("io.synod");
    private final List<String> lines = new CopyOnWriteArrayList<>();

    LoggedLines()
    {
        logger.addHandler(this);
    }

    long count(final String text)
    {
        return lines.stream().filter(line -> line.contains(text)).count();
    }

    @Override
    public void publish(final LogRecord line)
    {
        lines.add(String.valueOf(line.getMessage()));
    }

    @Override
    public void flush()
    {
        // Nothing is buffered.
    }

    @Override
    public void close()
    {
        logger.removeHandler(this);
    }
}
