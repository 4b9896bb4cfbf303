// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.Permission;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.User;

/** The permissions of one caller. A failed check throws the same error as etcd. */
final class Rights
{
    /** Allows everything. Used while authentication is disabled. */
    static final Rights ALL = new Rights(Users.NONE, "");

    private final Users users;
    private final String name;
    final boolean isRoot;
    private final List<Permission> permissions;

    /** Looks up a user's permissions. The name is empty for an anonymous caller. */
    Rights(final Users users, final String name)
    {
        this.users = users;
        this.name = name;
        final User user = users.find(name);
        isRoot = !users.isEnabled || user != null && user.getRolesList().contains(Users.ROOT);
        permissions = user == null ? List.of() : users.permissionsOf(user);
    }

    void checkAuthenticated()
    {
        EtcdError.USER_EMPTY.throwIf(!isRoot && name.isEmpty());
    }

    void checkAdmin()
    {
        checkAuthenticated();
        if (!isRoot)
        {
            throw (users.find(name) == null ? EtcdError.USER_NOT_FOUND : EtcdError.PERMISSION_DENIED).exception();
        }
    }

    /** Checks access to a user's record. Users may read their own; any other record needs the root role. */
    void checkUser(final String other)
    {
        if (!name.equals(other) || name.isEmpty())
        {
            checkAdmin();
        }
    }

    /** Checks access to a role. Users may read the roles that they have; any other needs the root role. */
    void checkRole(final String role)
    {
        final User user = users.find(name);
        if (user == null || !user.getRolesList().contains(role))
        {
            checkAdmin();
        }
    }

    void checkRead(final ByteString key, final ByteString end)
    {
        check(key, end, Permission.Type.READ);
    }

    void checkWrite(final ByteString key, final ByteString end)
    {
        check(key, end, Permission.Type.WRITE);
    }

    void check(final RangeRequest request)
    {
        checkRead(request.getKey(), request.getRangeEnd());
    }

    void check(final PutRequest request)
    {
        checkWrite(request.getKey(), ByteString.EMPTY);
        if (request.getPrevKv())
        {
            checkRead(request.getKey(), ByteString.EMPTY);
        }
    }

    void check(final DeleteRangeRequest request)
    {
        checkWrite(request.getKey(), request.getRangeEnd());
        if (request.getPrevKv())
        {
            checkRead(request.getKey(), request.getRangeEnd());
        }
    }

    /** Checks both branches, whichever will run. */
    void check(final TxnRequest request)
    {
        checkAuthenticated();
        request.getCompareList().forEach(compare -> checkRead(compare.getKey(), compare.getRangeEnd()));
        request.getSuccessList().forEach(this::check);
        request.getFailureList().forEach(this::check);
    }

    private void check(final RequestOp op)
    {
        switch (op.getRequestCase())
        {
            case REQUEST_RANGE -> check(op.getRequestRange());
            case REQUEST_PUT -> check(op.getRequestPut());
            case REQUEST_DELETE_RANGE -> check(op.getRequestDeleteRange());
            default -> check(op.getRequestTxn());
        }
    }

    /** Returns the leases to which a transaction may attach keys. The set may include 0, for no lease. */
    static Set<Long> leasesOf(final TxnRequest request)
    {
        final Set<Long> leases = new HashSet<>();
        for (final List<RequestOp> part : List.of(request.getSuccessList(), request.getFailureList()))
        {
            part.forEach(op -> leases.addAll(
                op.hasRequestTxn() ? leasesOf(op.getRequestTxn()) : Set.of(op.getRequestPut().getLease())));
        }
        return leases;
    }

    private void check(final ByteString key, final ByteString end, final Permission.Type type)
    {
        if (isRoot)
        {
            return;
        }
        checkAuthenticated();
        final ByteString limit = limitOf(key, end);
        ByteString covered = key;
        for (final Permission permission : permissions)
        {
            final boolean appliesToType = permission.getPermType() == type ||
                permission.getPermType() == Permission.Type.READWRITE;
            if (appliesToType && Ranges.ORDER.compare(permission.getKey(), covered) <= 0)
            {
                final ByteString next = limitOf(permission.getKey(), permission.getRangeEnd());
                if (next == null || limit != null && Ranges.ORDER.compare(next, limit) >= 0)
                {
                    return;
                }
                if (Ranges.ORDER.compare(next, covered) > 0)
                {
                    covered = next;
                }
            }
        }
        throw EtcdError.PERMISSION_DENIED.exception();
    }

    /** Returns the exclusive upper bound of a range, or null if it is unbounded. */
    private static ByteString limitOf(final ByteString key, final ByteString end)
    {
        return end.isEmpty() ? key.concat(Ranges.ZERO) : end.equals(Ranges.ZERO) ? null : end;
    }
}
