// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

import java.util.Objects;
import java.util.function.Consumer;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.Caller;
import io.synod.store.engine.Leases;

/**
 * Checks a client's requests against its credentials, before they reach the log. A command that reveals stored data
 * needs the right to read. If the credentials have a key prefix, the client is restricted to the keys with that prefix
 * ({@link PrefixRule}) and to its own leases ({@link Tenant}).
 */
final class ClientRules
{
    /** Null unless the store's keys are divided into folders. */
    private final KeyFolders folders;
    /**
     * Whether every lease has an owner. Tracked only in a store with folders. Once true, it stays true, because every
     * later lease gets an owner.
     */
    private volatile boolean areAllOwnersKnown;

    ClientRules(final KeyFolders folders)
    {
        this.folders = folders;
    }

    /** Notes whether every lease has an owner by now. */
    void onState(final Leases leases)
    {
        if (folders != null && leases.hasOwners() && !areAllOwnersKnown)
        {
            areAllOwnersKnown = leases.all().stream().allMatch(lease -> lease.owner() != null);
        }
    }

    /** See {@link io.synod.StateLimit#authorize}. */
    DirectBuffer authorize(
        final Caller caller,
        final DirectBuffer request,
        final int offset,
        final int length,
        final Consumer<String> refusals)
    {
        if (length > 0 && request.getByte(offset) == Request.OF_TENANT)
        {
            return PrefixRule.refused("only members may make a request in the name of a client", refusals);
        }
        final String revealed = caller.mayRead() || isForSubscribers(request, offset, length) ? null :
            revealedBy(new MessageReader(request, offset, length));
        if (revealed != null)
        {
            return PrefixRule.refused(revealed + " needs the right 'read', and the credentials of this client lack " +
                "it: create new ones with --may append,read", refusals);
        }
        if (caller.prefix().isEmpty())
        {
            return request;
        }
        if (folders != null)
        {
            return inFolders(caller, request, offset, length, refusals);
        }
        final DirectBuffer confined = PrefixRule.confined(caller.prefix(), request, offset, length, refusals);
        final boolean isRefused = confined != request && confined.getByte(0) == Request.NO_RIGHT;
        return !isRefused && isAboutLeases(new MessageReader(request, offset, length)) ?
            new UnsafeBuffer(Request.ofTenant(new Tenant(caller.name(), caller.prefix()), request, offset, length)) :
            confined;
    }

    /** Authorizes a request for a store with folders. */
    private DirectBuffer inFolders(
        final Caller caller,
        final DirectBuffer request,
        final int offset,
        final int length,
        final Consumer<String> refusals)
    {
        final String objection = PrefixRule.objectionTo(
            new MessageReader(request, offset, length), folders.rangesOf(caller),
            range -> folders.refusal().apply(caller, PrefixRule.printable(Keys.text(range.fromKey()))));
        if (objection != null)
        {
            return PrefixRule.refused(objection, refusals);
        }
        return isAboutLeases(new MessageReader(request, offset, length)) ?
            new UnsafeBuffer(Request.ofTenant(folders.tenantOf(caller, areAllOwnersKnown), request, offset, length)) :
            request;
    }

    /**
     * Whether the bytes are plain data for the log's subscribers. That is the case if they start neither like a store
     * command of any release, nor with the zero-padded name of another state machine. Plain data must pass unchanged,
     * because an append cannot report a rejection.
     */
    private static boolean isForSubscribers(final DirectBuffer request, final int offset, final int length)
    {
        for (int i = 0; i < Math.min(length, Long.BYTES); i++)
        {
            if (request.getByte(offset + i) == 0)
            {
                return false;
            }
        }
        return length == 0 || Byte.toUnsignedInt(request.getByte(offset)) >= Request.COMMAND_LIMIT;
    }

    private static boolean isAboutLeases(final MessageReader in)
    {
        return switch (in.readByte())
        {
            case Request.GRANT, Request.RENEW, Request.REVOKE, Request.LEASE, Request.LEASES -> true;
            case Op.TXN -> Txn.read(in, 1).leases().findAny().isPresent();
            default -> false;
        };
    }

    /** Names the part of a command whose result depends on stored data; null if there is none. */
    private static String revealedBy(final MessageReader in)
    {
        try
        {
            return switch (in.readByte())
            {
                case Op.TXN -> Txn.read(in, 1).everyStep().map(ClientRules::revealedBy)
                    .filter(Objects::nonNull).findFirst().orElse(null);
                case Request.GRANT, Request.RENEW, Request.REVOKE, Request.COMPACT, Request.KEEP_HISTORY,
                    Request.ALLOW_VALUES -> null;
                default -> "this command";
            };
        }
        catch (final MalformedMessageException ex)
        {
            // Treat it as revealing data, because a member of a later release may understand it.
            return "a command that this release cannot check";
        }
    }

    /**
     * Describes how a step reveals stored data; null if it does not. Deleting one key counts as a plain write, although
     * its result shows whether the key existed.
     */
    private static String revealedBy(final Op step)
    {
        if (step instanceof Txn txn)
        {
            return txn.conditions.isEmpty() ? null : "a condition";
        }
        if (step instanceof Put put)
        {
            return put.returnsOld() || put.keepsValue() || put.keepsLease() ? "a put that uses the old key" : null;
        }
        if (step instanceof Delete delete)
        {
            return delete.returnsOld ? "a delete that returns the old value" :
                delete.range.isSingleKey() ? null : "a range delete, which counts keys,";
        }
        return step instanceof Add ? "adding to a counter" : "a read in a transaction";
    }
}
