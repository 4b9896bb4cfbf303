// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.util.Map;
import java.util.Objects;
import java.util.ServiceLoader;
import java.util.stream.Collectors;

import io.synod.CommandHandler;
import io.synod.MachineKind;
import io.synod.OrderedLog;

/** Finds the {@link MachineKind#reader} for a subscription to a named log. */
final class KindReaders
{
    private KindReaders()
    {
    }

    /** The kind is null for a log without a state machine. A kind that is not on the class path changes nothing. */
    static CommandHandler of(final String kind, final OrderedLog log, final CommandHandler handler)
    {
        Objects.requireNonNull(handler, "handler must not be null");
        final MachineKind found = kind == null ? null : Providers.KINDS.get(kind);
        return found == null ? handler : found.reader(log, handler);
    }

    /** Loaded by the first subscription to a log with a state machine. */
    private static final class Providers
    {
        static final Map<String, MachineKind> KINDS = ServiceLoader.load(MachineKind.class).stream()
            .map(ServiceLoader.Provider::get).collect(Collectors.toMap(MachineKind::name, kind -> kind, (a, b) -> a));
    }
}
