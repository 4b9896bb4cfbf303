// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tracks which threads are inside a recipe's callbacks. Such a thread must not wait for the callbacks to return, for
 * example in {@code close}, because it would wait for itself.
 */
final class Callers
{
    private final Set<Thread> inside = ConcurrentHashMap.newKeySet();

    void call(final Runnable code)
    {
        final Thread thread = Thread.currentThread();
        inside.add(thread);
        try
        {
            code.run();
        }
        finally
        {
            inside.remove(thread);
        }
    }

    boolean isInside()
    {
        return inside.contains(Thread.currentThread());
    }
}
