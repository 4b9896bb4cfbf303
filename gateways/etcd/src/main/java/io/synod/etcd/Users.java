// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.Permission;
import io.etcd.jetcd.api.Role;
import io.etcd.jetcd.api.User;

import io.synod.etcd.snapshot.EtcdUsers;

/**
 * A cluster's users and roles, with etcd's rules for changing them. Immutable: each change returns the next version.
 * The store keeps them in the form that {@link #toBytes} returns.
 */
final class Users
{
    /** The name of both the superuser and the role that grants all permissions. */
    static final String ROOT = "root";
    static final Users NONE = new Users(0, false, 1, ByteString.EMPTY, new TreeMap<>(), new TreeMap<>(), List.of());

    private static final int FORMAT = 1;
    private static final int EPOCH_LENGTH = 32;
    private static final int MAX_ISSUERS = 128;

    private final long version;
    final boolean isEnabled;
    /** etcd's auth revision, which counts all changes except enabling authentication. */
    final long revision;
    /** A random value that every token depends on, replaced whenever authentication is enabled. It is not a secret. */
    final ByteString epoch;
    private final NavigableMap<String, User> users;
    private final NavigableMap<String, Role> roles;
    /** Public keys of the gateways that have issued {@link Tokens}, newest first. */
    final List<ByteString> issuers;
    /** The serialized form, computed lazily. */
    private byte[] bytes;

    private Users(
        final long version,
        final boolean isEnabled,
        final long revision,
        final ByteString epoch,
        final NavigableMap<String, User> users,
        final NavigableMap<String, Role> roles,
        final List<ByteString> issuers)
    {
        this.version = version;
        this.isEnabled = isEnabled;
        this.revision = revision;
        this.epoch = epoch;
        this.users = users;
        this.roles = roles;
        this.issuers = List.copyOf(issuers);
    }

    static Users of(final byte[] bytes)
    {
        if (bytes.length == 0)
        {
            return NONE;
        }
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes)))
        {
            final long version = in.readLong();
            final int format = in.readByte();
            if (format != FORMAT)
            {
                throw new IOException("the users have format " + format + ", and this release reads " + FORMAT +
                    ": start a newer gateway");
            }
            final boolean isEnabled = in.readBoolean();
            final long revision = in.readLong();
            final ByteString epoch = ByteString.copyFrom(in.readNBytes(EPOCH_LENGTH));
            final NavigableMap<String, User> users = new TreeMap<>();
            for (int left = in.readInt(); left > 0; left--)
            {
                final User user = User.parseDelimitedFrom(in);
                users.put(user.getName().toStringUtf8(), user);
            }
            final NavigableMap<String, Role> roles = new TreeMap<>();
            for (int left = in.readInt(); left > 0; left--)
            {
                final Role role = Role.parseDelimitedFrom(in);
                roles.put(role.getName().toStringUtf8(), role);
            }
            // The issuers' keys come last. There may be none.
            final List<ByteString> issuers = new ArrayList<>();
            while (in.available() > 0)
            {
                issuers.add(ByteString.copyFrom(in.readNBytes(in.readUnsignedShort())));
            }
            final Users read = new Users(version, isEnabled, revision, epoch, users, roles, issuers);
            read.bytes = bytes;
            return read;
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /** Returns the serialized form, always as the same array. It is empty if the users were never changed. */
    byte[] toBytes()
    {
        if (bytes == null)
        {
            bytes = version == 0 ? new byte[0] : write();
        }
        return bytes;
    }

    private byte[] write()
    {
        final ByteArrayOutputStream written = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(written))
        {
            out.writeLong(version);
            out.writeByte(FORMAT);
            out.writeBoolean(isEnabled);
            out.writeLong(revision);
            out.write(epoch.isEmpty() ? new byte[EPOCH_LENGTH] : epoch.toByteArray());
            out.writeInt(users.size());
            for (final User user : users.values())
            {
                user.writeDelimitedTo(out);
            }
            out.writeInt(roles.size());
            for (final Role role : roles.values())
            {
                role.writeDelimitedTo(out);
            }
            for (final ByteString issuer : issuers)
            {
                out.writeShort(issuer.size());
                issuer.writeTo(out);
            }
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
        return written.toByteArray();
    }

    EtcdUsers forSnapshot()
    {
        return new EtcdUsers(isEnabled, revision, List.copyOf(users.values()), List.copyOf(roles.values()));
    }

    Users orNewer(final Users other)
    {
        return other.version > version ? other : this;
    }

    List<String> names()
    {
        return List.copyOf(users.keySet());
    }

    List<String> roleNames()
    {
        return List.copyOf(roles.keySet());
    }

    /** Returns a user, or null if there is none. */
    User find(final String name)
    {
        return users.get(name);
    }

    /** Returns a user, or throws etcd's error if there is none. */
    User user(final String name)
    {
        EtcdError.USER_NOT_FOUND.throwIf(!users.containsKey(name));
        return users.get(name);
    }

    /** Returns a role, or throws etcd's error if there is none. */
    Role role(final String name)
    {
        EtcdError.ROLE_NOT_FOUND.throwIf(!roles.containsKey(name));
        return roles.get(name);
    }

    /** Returns the permissions of all of a user's roles, sorted by key. */
    List<Permission> permissionsOf(final User user)
    {
        return user.getRolesList().stream().filter(roles::containsKey)
            .flatMap(role -> roles.get(role).getKeyPermissionList().stream())
            .sorted(Comparator.comparing(Permission::getKey, Ranges.ORDER)).toList();
    }

    // The following methods return the next version.

    private Users next(final NavigableMap<String, User> newUsers, final NavigableMap<String, Role> newRoles)
    {
        return new Users(version + 1, isEnabled, revision + 1, epoch, newUsers, newRoles, issuers);
    }

    private Users with(final User user)
    {
        final NavigableMap<String, User> next = new TreeMap<>(users);
        next.put(user.getName().toStringUtf8(), user);
        return next(next, roles);
    }

    private Users with(final Role role)
    {
        final NavigableMap<String, Role> next = new TreeMap<>(roles);
        next.put(role.getName().toStringUtf8(), role);
        return next(users, next);
    }

    /** Enables authentication, and invalidates all earlier tokens. */
    Users enable()
    {
        if (isEnabled)
        {
            return this;
        }
        EtcdError.NO_ROOT_USER.throwIf(!users.containsKey(ROOT));
        EtcdError.NO_ROOT_ROLE.throwIf(!users.get(ROOT).getRolesList().contains(ROOT));
        final byte[] next = new byte[EPOCH_LENGTH];
        new SecureRandom().nextBytes(next);
        return new Users(version + 1, true, revision, ByteString.copyFrom(next), users, roles, List.of());
    }

    /** Enables authentication in one version, with a new user {@code root} in place of any earlier one. */
    Users enableWithRoot(final ByteString password)
    {
        final Users next = with(User.newBuilder().setName(ByteString.copyFromUtf8(ROOT)).setPassword(password)
            .addRoles(ROOT).build()).enable();
        return new Users(version + 1, true, next.revision, next.epoch, next.users, roles, next.issuers);
    }

    Users disable()
    {
        return isEnabled ? new Users(version + 1, false, revision + 1, epoch, users, roles, issuers) : this;
    }

    /** Adds a user. An empty hash means that the user has no password. */
    Users add(final String name, final ByteString password)
    {
        EtcdError.USER_EMPTY.throwIf(name.isEmpty());
        EtcdError.USER_EXISTS.throwIf(users.containsKey(name));
        return with(User.newBuilder().setName(ByteString.copyFromUtf8(name)).setPassword(password).build());
    }

    Users remove(final String name)
    {
        EtcdError.INVALID_AUTH_MANAGEMENT.throwIf(isEnabled && ROOT.equals(name));
        user(name);
        final NavigableMap<String, User> next = new TreeMap<>(users);
        next.remove(name);
        return next(next, roles);
    }

    Users withPassword(final String name, final ByteString password)
    {
        // As in etcd, a user created without a password cannot be given one.
        final User user = user(name);
        return with(user.getPassword().isEmpty() ? user : user.toBuilder().setPassword(password).build());
    }

    Users grant(final String name, final String role)
    {
        final User user = user(name);
        EtcdError.ROLE_NOT_FOUND.throwIf(!ROOT.equals(role) && !roles.containsKey(role));
        return user.getRolesList().contains(role) ? this :
            with(withRoles(user, Stream.concat(user.getRolesList().stream(), Stream.of(role)).sorted()));
    }

    Users revoke(final String name, final String role)
    {
        EtcdError.INVALID_AUTH_MANAGEMENT.throwIf(isEnabled && ROOT.equals(name) && ROOT.equals(role));
        final User user = user(name);
        EtcdError.ROLE_NOT_GRANTED.throwIf(!user.getRolesList().contains(role));
        return with(without(user, role));
    }

    private static User without(final User user, final String role)
    {
        return withRoles(user, user.getRolesList().stream().filter(other -> !other.equals(role)));
    }

    private static User withRoles(final User user, final Stream<String> roles)
    {
        return user.toBuilder().clearRoles().addAllRoles(roles.toList()).build();
    }

    Users addRole(final String name)
    {
        EtcdError.ROLE_EMPTY.throwIf(name.isEmpty());
        EtcdError.ROLE_EXISTS.throwIf(roles.containsKey(name));
        return with(Role.newBuilder().setName(ByteString.copyFromUtf8(name)).build());
    }

    Users removeRole(final String name)
    {
        EtcdError.INVALID_AUTH_MANAGEMENT.throwIf(isEnabled && ROOT.equals(name));
        role(name);
        final NavigableMap<String, Role> nextRoles = new TreeMap<>(roles);
        nextRoles.remove(name);
        final NavigableMap<String, User> nextUsers = new TreeMap<>(users);
        nextUsers.replaceAll((key, user) -> without(user, name));
        return next(nextUsers, nextRoles);
    }

    /** Adds a permission to a role, replacing any that it has for the same key range. */
    Users grant(final String name, final Permission permission)
    {
        final ByteString end = permission.getRangeEnd();
        final boolean isValidEnd =
            end.isEmpty() || end.equals(Ranges.ZERO) || Ranges.ORDER.compare(permission.getKey(), end) < 0;
        EtcdError.INVALID_AUTH_MANAGEMENT.throwIf(permission.getKey().isEmpty() || !isValidEnd);
        final List<Permission> next = new ArrayList<>(role(name).getKeyPermissionList());
        next.removeIf(old -> hasRange(old, permission.getKey(), end));
        next.add(permission);
        next.sort(Comparator.comparing(Permission::getKey, Ranges.ORDER));
        return with(role(name).toBuilder().clearKeyPermission().addAllKeyPermission(next).build());
    }

    Users revoke(final String name, final ByteString key, final ByteString end)
    {
        final List<Permission> next = new ArrayList<>(role(name).getKeyPermissionList());
        final boolean wasGranted = next.removeIf(old -> hasRange(old, key, end));
        EtcdError.PERMISSION_NOT_GRANTED.throwIf(!wasGranted);
        return with(role(name).toBuilder().clearKeyPermission().addAllKeyPermission(next).build());
    }

    private static boolean hasRange(final Permission permission, final ByteString key, final ByteString end)
    {
        return permission.getKey().equals(key) && permission.getRangeEnd().equals(end);
    }

    /** Adds a gateway's public key. If that evicts the oldest key, the tokens signed with it become invalid. */
    Users withIssuer(final ByteString publicKey)
    {
        return issuers.contains(publicKey) ? this : new Users(version + 1, isEnabled, revision, epoch, users, roles,
            Stream.concat(Stream.of(publicKey), issuers.stream()).limit(MAX_ISSUERS).toList());
    }
}
