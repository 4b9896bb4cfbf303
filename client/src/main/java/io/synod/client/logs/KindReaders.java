// SPDX-License-Identifier: Apache-2.0
package io.synod.client.logs;

import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import io.synod.CommandHandler;
import io.synod.MachineKind;
import io.synod.OrderedLog;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.spi.KindProviders;
import io.synod.spi.ReservedProperties;

/**
 * Finds the {@link MachineKind#reader} for a subscription to a named log. A reader converts commands from the form in
 * which that kind of state machine stores them.
 */
final class KindReaders
{
    private static final Map<String, MachineKind> FOUND = new ConcurrentHashMap<>();
    private static final Set<String> REPORTED = ConcurrentHashMap.newKeySet();

    private KindReaders()
    {
    }

    /**
     * Wraps a handler in the reader of the log's machine kind. {@code kind} is null for a log without a state machine.
     * If the kind is not on the class path, and is not known to have a reader, the handler is returned unchanged. That
     * logs one warning per kind, because a member that lacks the kind cannot say whether it has one.
     */
    static CommandHandler of(
        final String kind, final boolean needsReader, final OrderedLog log, final CommandHandler handler)
    {
        Objects.requireNonNull(handler, "handler must not be null");
        final MachineKind found = kind == null ? null : FOUND.computeIfAbsent(kind, KindReaders::find);
        if (found == null && ReservedProperties.TARGET_KIND.equals(kind))
        {
            throw new SynodException(Reason.UNSUPPORTED, "the " + log + " is the target of an atomic appender, and " +
                "its subscribers need the MachineKind '" + kind + "' to remove envelopes and duplicates: add " +
                "its artifact, and merge META-INF/services if you build a single jar");
        }
        if (found == null && needsReader)
        {
            throw new SynodException(Reason.UNSUPPORTED, "subscribers of the " + log + " need the reader of its " +
                "MachineKind '" + kind + "', which converts the stored commands: add the kind to the class path as a " +
                "service provider, and merge META-INF/services if you build a single jar");
        }
        if (found == null && kind != null && REPORTED.add(kind))
        {
            System.getLogger("io.synod").log(System.Logger.Level.WARNING, "subscribers of the " + log + " get its " +
                "commands as they are stored, because the class path has no provider of its MachineKind '" + kind +
                "'. If that kind has a reader, they may get envelopes and duplicates: add the kind's artifact, and " +
                "merge META-INF/services if you build a single jar");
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
        return KindProviders.load(loader, error -> System.getLogger("io.synod")
            .log(System.Logger.Level.WARNING, "a MachineKind cannot be loaded", error)).get(kind);
    }
}
