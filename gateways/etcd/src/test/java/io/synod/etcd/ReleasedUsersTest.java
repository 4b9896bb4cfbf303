// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.Permission;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.testkit.ReleasedData;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The gateway reads the users that release 0.0.3 has stored in the cluster of {@code ReleasedTreeTest}. */
@Tag("releases")
final class ReleasedUsersTest
{
    @Test
    void usersKeepTheirRolesAndPermissions() throws IOException
    {
        final Users users = Users.of(Files.readAllBytes(ReleasedData.file("users-0.0.3.bin")));
        assertTrue(users.isEnabled);
        assertEquals(List.of("app", "root"), users.names());
        assertEquals(List.of("root"), users.user("root").getRolesList());
        assertEquals(List.of(Permission.newBuilder().setPermType(Permission.Type.READ)
            .setKey(ByteString.copyFromUtf8("app/")).setRangeEnd(ByteString.copyFromUtf8("app0")).build()),
            users.permissionsOf(users.user("app")));
    }
}
