// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.driver;

import java.util.function.IntSupplier;

import io.aeron.Aeron;
import io.aeron.driver.Configuration;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.reports.LossReportUtil;
import io.aeron.protocol.DataHeaderFlyweight;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.AgentInvoker;

/** A media driver that runs in this process, with Synod's sockets. */
public final class EmbeddedDriver implements AutoCloseable
{
    /** The name of a file that every media driver creates in its directory. */
    public static final String LOSS_REPORT_FILE = LossReportUtil.LOSS_REPORT_FILE_NAME;

    /** The longest datagram that a media driver sends or receives. */
    public static final int MAX_DATAGRAM_LENGTH = Configuration.MAX_UDP_PAYLOAD_LENGTH;

    /** The length of the header that Aeron puts before each fragment of a frame. */
    public static final int DATA_HEADER_LENGTH = DataHeaderFlyweight.HEADER_LENGTH;

    private final MediaDriver driver;

    private EmbeddedDriver(final MediaDriver driver)
    {
        this.driver = driver;
    }

    /** Starts a driver. The handler receives its asynchronous errors. */
    public static EmbeddedDriver launch(
        final DriverSettings settings,
        final RunningClock clock,
        final ErrorHandler errorHandler,
        final SocketHelpers helpers)
    {
        return new EmbeddedDriver(
            InterruptProofLogs.launch(DriverContexts.driver(settings, clock, errorHandler, helpers)));
    }

    /** Runs the driver on the caller's thread; null if the driver has its own threads. */
    public AgentInvoker invoker()
    {
        return driver.sharedAgentInvoker();
    }

    /** Lets a cycle run this driver. See {@link DriverCycle#start} for the other arguments. */
    public void runBy(final DriverCycle cycle, final IntSupplier fullCycle, final Aeron client)
    {
        cycle.start(driver.context(), fullCycle, client.context().toDriverBuffer());
    }

    /** Saves memory. Call this right after the launch, and only if no other thread or process uses the driver yet. */
    public void freeUnusedCounters()
    {
        UnusedCounters.free(driver.context());
    }

    @Override
    public void close()
    {
        driver.close();
    }
}
