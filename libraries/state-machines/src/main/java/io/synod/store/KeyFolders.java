// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

import java.util.List;
import java.util.function.BiFunction;

import io.synod.Caller;
import io.synod.annotation.Internal;

/**
 * Describes a store whose keys are {@code FOLDER/PREFIX/...}. A client's {@link Caller#prefix} is then a
 * space-separated list of prefixes, and the client may use each of them in each folder.
 *
 * @param folders the folder names, each ending with a slash. A client can end only leases whose keys are all in the
 *     first folder.
 * @param refusal builds the error message for a client and the first key of a range that it may not use.
 * @hidden
 */
@SuppressWarnings("InvalidBlockTag")
@Internal
public record KeyFolders(List<String> folders, BiFunction<Caller, String, String> refusal)
{
    List<KeyRange> rangesOf(final Caller caller)
    {
        return prefixesOf(caller).stream()
            .flatMap(prefix -> folders.stream().map(folder -> KeyRange.prefix(folder + prefix))).toList();
    }

    /**
     * Returns the {@link Tenant} for a client. A tenant has only one prefix, and may claim any ownerless lease whose
     * keys begin with it. So while ownerless leases exist, a client with several prefixes gets only its first one, and
     * cannot end the ownerless leases under the others. Once every lease has an owner, there is nothing left to claim,
     * and such a client gets the whole first folder as its prefix.
     */
    Tenant tenantOf(final Caller caller, final boolean areAllOwnersKnown)
    {
        final List<String> prefixes = prefixesOf(caller);
        return new Tenant(caller.name() + " " + caller.prefix(),
            folders.get(0) + (prefixes.size() > 1 && areAllOwnersKnown ? "" : prefixes.get(0)));
    }

    private static List<String> prefixesOf(final Caller caller)
    {
        return List.of(caller.prefix().split(" ", -1));
    }
}
