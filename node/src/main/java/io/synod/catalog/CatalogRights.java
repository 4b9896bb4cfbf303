// SPDX-License-Identifier: Apache-2.0
package io.synod.catalog;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.Caller;
import io.synod.StateLimit;

/**
 * What a client with credentials may ask of the catalog. It sees only the names that start with its prefix, and needs
 * the right {@code administer} to create, alter or drop a log. Only members, which are not checked, send updates.
 */
final class CatalogRights implements StateLimit
{
    private final IntConsumer clusterVersions;

    CatalogRights(final IntConsumer clusterVersions)
    {
        this.clusterVersions = clusterVersions;
    }

    @Override
    public void onClusterVersion(final int version)
    {
        clusterVersions.accept(version);
    }

    @Override
    public DirectBuffer authorize(
        final Caller caller,
        final DirectBuffer buffer,
        final int offset,
        final int length,
        final Consumer<String> refusals)
    {
        final Request request = CatalogMachine.decode(buffer, offset, length);
        final Request allowed = allowed(caller, request);
        if (allowed instanceof Request.Refused refused)
        {
            refusals.accept(refused.cause());
        }
        return allowed.equals(request) ? buffer : new UnsafeBuffer(CatalogCodec.encode(allowed));
    }

    /** Returns the request, a restricted one, or a refusal. The request is null if it is malformed. */
    static Request allowed(final Caller caller, final Request request)
    {
        if (request instanceof Request.Create create)
        {
            return checked(caller, request, create.name(), caller.mayAdminister());
        }
        if (request instanceof Request.Drop drop)
        {
            return checked(caller, request, drop.name(), caller.mayAdminister());
        }
        if (request instanceof Request.Alter alter)
        {
            return checked(caller, request, alter.name(), caller.mayAdminister());
        }
        if (request instanceof Request.Find find)
        {
            return checked(caller, request, find.name(), true);
        }
        if (request instanceof Request.Page page && !page.prefix().startsWith(caller.prefix()))
        {
            return caller.prefix().startsWith(page.prefix()) ? new Request.Page(caller.prefix(), page.after()) :
                new Request.Dropped(List.of());
        }
        return request instanceof Request.Page || request instanceof Request.Dropped ||
            request instanceof Request.Upgraded ? request :
            new Request.Refused("'" + caller.name() + "' may not send this request to the catalog");
    }

    private static Request checked(
        final Caller caller, final Request request, final String name, final boolean hasRight)
    {
        if (!name.startsWith(caller.prefix()))
        {
            return new Request.Refused("'" + caller.name() + "' may use only logs whose names start with '" +
                caller.prefix() + "': create credentials with another --logs");
        }
        return hasRight ? request : new Request.Refused("'" + caller.name() + "' has no right to administer, which " +
            "creating, altering and dropping logs needs: create credentials with --may administer");
    }

    @Override
    public void onStart(final int memberId, final long heapBytes)
    {
        // The number of logs bounds the catalog's size.
    }

    @Override
    public DirectBuffer refusalOf(final DirectBuffer buffer, final int offset, final int length)
    {
        return null;
    }

    @Override
    public byte[] ownCommand()
    {
        return null;
    }

    @Override
    public String alarm()
    {
        return null;
    }
}
