// SPDX-License-Identifier: Apache-2.0
package io.synod.spring;

import java.lang.System.Logger.Level;
import java.util.concurrent.TimeUnit;

import org.springframework.beans.factory.DisposableBean;

import io.synod.OrderedLog;

/**
 * Closes the starter's node or client. The node or client bean depends on this closer, so Spring destroys the closer
 * after all beans that use the node or client. Spring must not close the node or client itself, because closing waits
 * for running listener methods without a timeout.
 */
final class LogCloser implements DisposableBean
{
    private static final long TIMEOUT_SECONDS = 5;

    private volatile OrderedLog log;
    private volatile boolean isListenerStuck;

    <T extends OrderedLog> T closeLater(final T opened)
    {
        log = opened;
        return opened;
    }

    /** Called when a listener has not stopped within Spring's shutdown timeout. */
    void onStuckListener()
    {
        isListenerStuck = true;
    }

    @Override
    public void destroy()
    {
        if (log != null && isListenerStuck)
        {
            System.getLogger("io.synod").log(Level.WARNING, "a @SynodListener method has not returned, so the " +
                "shutdown continues without it, and its record may be delivered again; a thread dump shows the method");
            BackgroundLifecycle.closeAsync("synod", log)
                .completeOnTimeout(null, TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
        }
        else if (log != null)
        {
            log.close();
        }
    }
}
