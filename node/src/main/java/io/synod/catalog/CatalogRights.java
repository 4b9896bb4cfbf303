// SPDX-License-Identifier: Apache-2.0
package io.synod.catalog;

import java.util.List;
import java.util.function.Consumer;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.Caller;
import io.synod.NamedLogs;
import io.synod.StateLimit;
import io.synod.client.catalog.CatalogCodec;
import io.synod.client.catalog.LogNames;
import io.synod.client.catalog.Request;
import io.synod.client.catalog.Update;
import io.synod.transport.keys.Grant;
import io.synod.transport.keys.Grants;
import io.synod.transport.keys.Party.Right;
import io.synod.upgrade.UpgradeQueries;

/**
 * Checks what a client with credentials may ask of the catalog. The client sees only the logs that its grants name, and
 * needs the right {@code administer} on a log to change it. Only members may send {@link Update}s, and their requests
 * are not checked.
 */
final class CatalogRights implements StateLimit
{
    @Override
    public DirectBuffer authorize(
        final Caller caller,
        final DirectBuffer buffer,
        final int offset,
        final int length,
        final Consumer<String> refusals)
    {
        if (UpgradeQueries.isOne(buffer, offset, length))
        {
            return buffer;
        }
        final Request request = CatalogMachine.decode(buffer, offset, length);
        final Request allowed = allowed(caller, request);
        if (allowed instanceof Request.Refused refused)
        {
            refusals.accept(refused.cause());
        }
        return allowed.equals(request) ? buffer : new UnsafeBuffer(CatalogCodec.encode(allowed));
    }

    /**
     * Returns what to run for a caller: the request itself, a version restricted to the logs that the caller may see,
     * or a refusal. {@code request} is null if it was malformed.
     */
    static Request allowed(final Caller caller, final Request request)
    {
        if (request instanceof Request.Administration administration)
        {
            return toChange(caller, request, administration.name());
        }
        if (request instanceof Request.Find find)
        {
            return toFind(caller, request, find.name());
        }
        if (request instanceof Request.Page page && hasGrants(caller))
        {
            return new Request.VisiblePage(page, grantsOf(caller));
        }
        if (request instanceof Request.Page page && !page.prefix().startsWith(caller.prefix()))
        {
            return caller.prefix().startsWith(page.prefix()) ? new Request.Page(caller.prefix(), page.after()) :
                new Request.Dropped(List.of());
        }
        return request instanceof Request.Page || request instanceof Request.Dropped ? request :
            new Request.Refused("'" + caller.name() + "' may not send this request to the catalog");
    }

    /** Whether the caller's prefix field contains a list of grants, not a log name prefix. Only grants contain '='. */
    private static boolean hasGrants(final Caller caller)
    {
        return caller.prefix().indexOf('=') >= 0;
    }

    private static Grants grantsOf(final Caller caller)
    {
        return Grants.parse(caller.prefix());
    }

    private static Request toFind(final Caller caller, final Request request, final String name)
    {
        if (hasGrants(caller))
        {
            return grantsOf(caller).show(name) ? request : new Request.Refused("'" + caller.name() + "' has no " +
                "grant for the log '" + shown(name) + "': " + Grant.advice(caller.name(), null, shown(name)));
        }
        return name.startsWith(caller.prefix()) ? request : new Request.Refused("'" + caller.name() + "' may use " +
            "only logs whose names start with '" + caller.prefix() + "': create credentials with another --logs");
    }

    private static Request toChange(final Caller caller, final Request request, final String name)
    {
        if (hasGrants(caller))
        {
            return grantsOf(caller).allow(Right.ADMINISTER, name) ? request : new Request.Refused("'" + caller.name() +
                "' has no right to administer the log '" + shown(name) + "': " +
                Grant.advice(caller.name(), Right.ADMINISTER, shown(name)));
        }
        return caller.mayAdminister() || !name.startsWith(caller.prefix()) ? toFind(caller, request, name) :
            new Request.Refused("'" + caller.name() + "' has no right to administer, which creating, altering and " +
            "dropping logs needs: create credentials with --may administer");
    }

    /** Makes a name safe for the audit log. */
    private static String shown(final String name)
    {
        return LogNames.printable(name, NamedLogs.MAX_NAME_LENGTH);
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
