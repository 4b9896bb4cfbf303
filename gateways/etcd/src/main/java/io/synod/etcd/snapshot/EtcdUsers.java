// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd.snapshot;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import io.etcd.jetcd.api.Role;
import io.etcd.jetcd.api.User;

/**
 * The users and roles in an etcd snapshot.
 *
 * @param isEnabled whether authentication is enabled.
 * @param revision  etcd's count of changes to users and roles.
 * @param users     the users with their password hashes. The hash is empty if the user has no password.
 */
public record EtcdUsers(boolean isEnabled, long revision, List<User> users, List<Role> roles)
{
    public static final EtcdUsers NONE = new EtcdUsers(false, 1, List.of(), List.of());

    private static final String STATE = "auth";
    private static final String ROLES = "authRoles";
    private static final String USERS = "authUsers";
    private static final String ENABLED = "authEnabled";
    private static final String REVISION = "authRevision";
    /** The protobuf field number of a user's {@code options}. The generated {@code User} class lacks this field. */
    private static final int OPTIONS_FIELD = 4;
    private static final int NO_PASSWORD_FIELD = 1;
    private static final int BCRYPT_LENGTH = 60;
    private static final Comparator<ByteString> ORDER = ByteString.unsignedLexicographicalComparator();

    /**
     * Reads the users and roles from a snapshot, without checking its hash.
     *
     * @throws IOException if the snapshot cannot be read, or is damaged.
     */
    public static EtcdUsers read(final Path path) throws IOException
    {
        final List<User> users = new ArrayList<>();
        final List<Role> roles = new ArrayList<>();
        final boolean[] isEnabled = {false};
        final long[] revision = {NONE.revision};
        try (BoltFile file = new BoltFile(path))
        {
            file.forEach(USERS, (name, value) -> users.add(User.parseFrom(value)));
            file.forEach(ROLES, (name, value) -> roles.add(Role.parseFrom(value)));
            file.forEach(STATE, (key, value) ->
            {
                final String name = new String(key, StandardCharsets.UTF_8);
                isEnabled[0] |= ENABLED.equals(name) && value.length == 1 && value[0] == 1;
                if (REVISION.equals(name) && value.length == Long.BYTES)
                {
                    revision[0] = ByteBuffer.wrap(value).getLong();
                }
            });
        }
        return new EtcdUsers(isEnabled[0], revision[0], List.copyOf(users), List.copyOf(roles));
    }

    /** Encodes the {@code options} field of a user or a UserAdd request, with the given field number. */
    public static UnknownFieldSet options(final int number, final boolean hasNoPassword)
    {
        final ByteString options = UnknownFieldSet.newBuilder().addField(NO_PASSWORD_FIELD,
            UnknownFieldSet.Field.newBuilder().addVarint(hasNoPassword ? 1 : 0).build()).build().toByteString();
        return UnknownFieldSet.newBuilder()
            .addField(number, UnknownFieldSet.Field.newBuilder().addLengthDelimited(options).build()).build();
    }

    public boolean isEmpty()
    {
        return !isEnabled && users.isEmpty() && roles.isEmpty();
    }

    /** Returns the users who cannot sign in to etcd, because their password hash is not bcrypt. */
    public List<String> withoutBcrypt()
    {
        return users.stream()
            .filter(user -> !user.getPassword().isEmpty() && user.getPassword().size() != BCRYPT_LENGTH)
            .map(user -> user.getName().toStringUtf8()).toList();
    }

    /** Writes the auth buckets. Call this first, because buckets are written in name order and these sort first. */
    void write(final BoltWriter writer) throws IOException
    {
        if (isEmpty())
        {
            return;
        }
        writer.begin(STATE);
        writer.put(ByteString.copyFromUtf8(ENABLED), ByteString.copyFrom(new byte[]{(byte)(isEnabled ? 1 : 0)}));
        writer.put(ByteString.copyFromUtf8(REVISION),
            ByteString.copyFrom(ByteBuffer.allocate(Long.BYTES).putLong(0, revision)));
        writer.begin(ROLES);
        for (final Role role : roles.stream().sorted(Comparator.comparing(Role::getName, ORDER)).toList())
        {
            writer.put(role.getName(), role.toByteString());
        }
        writer.begin(USERS);
        for (final User user : users.stream().sorted(Comparator.comparing(User::getName, ORDER)).toList())
        {
            writer.put(user.getName(), user.toBuilder()
                .setUnknownFields(options(OPTIONS_FIELD, user.getPassword().isEmpty())).build().toByteString());
        }
    }
}
