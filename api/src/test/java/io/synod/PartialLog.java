// SPDX-License-Identifier: Apache-2.0
package io.synod;

import java.lang.reflect.Proxy;

/** A log for tests that use a part of it. It rejects all other calls. */
abstract class PartialLog extends ForwardingLog
{
    PartialLog()
    {
        super((OrderedLog)Proxy.newProxyInstance(OrderedLog.class.getClassLoader(), new Class<?>[] {OrderedLog.class},
            (proxy, method, arguments) ->
            {
                throw new UnsupportedOperationException(method.getName());
            }));
    }

    @Override
    public Runnable closeFirst(final Dependent dependent)
    {
        return () -> {};
    }
}
