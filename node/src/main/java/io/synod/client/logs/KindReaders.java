// SPDX-License-Identifier: Apache-2.0
package io.synod.client.logs;

import java.util.Iterator;
import java.util.Map;
import java.util.Objects;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;

import io.synod.CommandHandler;
import io.synod.MachineKind;
import io.synod.OrderedLog;

/**
 * Finds the {@link MachineKind#reader} for a subscription to a named log. A reader converts commands from the form in
 * which that kind of state machine stores them.
 */
final class KindReaders
{
    /** The machine kind of a log that an atomic appender writes to. Such a log is unreadable without its reader. */
    private static final String ATOMIC_TARGET = "atomic-target";
    /** Bounds the search, because a {@link ServiceLoader} may keep failing at the same provider. */
    private static final int MAX_FAILURES = 16;
    private static final Map<String, MachineKind> FOUND = new ConcurrentHashMap<>();
    private static final AtomicBoolean HAS_WARNED = new AtomicBoolean();

    private KindReaders()
    {
    }

    /**
     * Wraps a handler in the reader of the log's machine kind. {@code kind} is null for a log without a state machine.
     * If the kind is not on the class path, the handler is returned unchanged.
     */
    static CommandHandler of(final String kind, final OrderedLog log, final CommandHandler handler)
    {
        Objects.requireNonNull(handler, "handler must not be null");
        final MachineKind found = kind == null ? null : FOUND.computeIfAbsent(kind, KindReaders::find);
        if (found == null && ATOMIC_TARGET.equals(kind) && HAS_WARNED.compareAndSet(false, true))
        {
            System.getLogger("io.synod").log(System.Logger.Level.ERROR, "the " + log + " is the target of an atomic " +
                "appender, and subscribers get envelopes and duplicates unless they use AtomicAppender.unwrap: add " +
                "synod-partitions to the class path, and merge META-INF/services if you build a single jar");
        }
        return found == null ? handler : found.reader(log, handler);
    }

    /** Tries Synod's class loader first, because the subscribing thread's loader may not see the application. */
    private static MachineKind find(final String kind)
    {
        final MachineKind found = find(kind, MachineKind.class.getClassLoader());
        return found == null ? find(kind, Thread.currentThread().getContextClassLoader()) : found;
    }

    private static MachineKind find(final String kind, final ClassLoader loader)
    {
        final Iterator<MachineKind> providers = ServiceLoader.load(MachineKind.class, loader).iterator();
        for (int failures = 0; failures < MAX_FAILURES; failures++)
        {
            try
            {
                while (providers.hasNext())
                {
                    final MachineKind provider = providers.next();
                    if (kind.equals(provider.name()))
                    {
                        return provider;
                    }
                }
                break;
            }
            catch (final ServiceConfigurationError ex)
            {
                System.getLogger("io.synod").log(System.Logger.Level.WARNING, "a MachineKind cannot be loaded", ex);
            }
        }
        return null;
    }
}
