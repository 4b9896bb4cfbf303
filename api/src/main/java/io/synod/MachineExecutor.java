// SPDX-License-Identifier: Apache-2.0
package io.synod;

import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

import io.synod.support.Daemon;

/** The default of {@link MachineContext#executor}. Its thread exists only while there are tasks. */
final class MachineExecutor
{
    static final ScheduledExecutorService SHARED = create();

    private MachineExecutor()
    {
    }

    private static ScheduledExecutorService create()
    {
        final ScheduledThreadPoolExecutor executor = new ScheduledThreadPoolExecutor(1, new Daemon("synod-machines"));
        executor.setKeepAliveTime(1, TimeUnit.SECONDS);
        executor.allowCoreThreadTimeOut(true);
        return executor;
    }
}
