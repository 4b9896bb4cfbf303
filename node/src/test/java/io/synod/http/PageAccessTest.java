// SPDX-License-Identifier: Apache-2.0
package io.synod.http;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;

import com.sun.net.httpserver.Headers;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.synod.http.PageAccess.Names;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Which host names the status page accepts, and who sees names in a cluster without a key file. */
final class PageAccessTest
{
    private final PageAccess access = new PageAccess(List.of("Status.Example.org", "db1.example.org:9190"));

    @ParameterizedTest
    @ValueSource(strings = {"10.1.2.3:9190", "127.0.0.1", "[::1]:9190", "localhost:8080", "a.localhost", "synod-0",
        "status.example.org", "STATUS.example.org.:443", "db1.example.org"})
    void addressesLocalNamesAndConfiguredNamesAreAllowed(final String host)
    {
        assertTrue(access.allowsHost(host));
    }

    @ParameterizedTest
    @ValueSource(strings = {"other.example", "other.example:9190", "127.0.0.1.other.example", "localhost.other.example",
        "status.example.org.other.example", "a.status.example.org", "", "[x.example", "a$b.example", "a.notlocalhost"})
    void otherNamesNeedTheWildcard(final String host)
    {
        assertFalse(access.allowsHost(host));
        assertTrue(new PageAccess(List.of("*")).allowsHost(host));
    }

    @Test
    void withoutAKeyFileOnlyTheLocalMachineSeesNames() throws UnknownHostException
    {
        final Headers headers = new Headers();
        assertEquals(Names.SHOWN, PageAccess.names(headers, InetAddress.getLoopbackAddress(), null));
        assertEquals(Names.LOCAL_ONLY,
            PageAccess.names(headers, InetAddress.getByAddress(new byte[]{10, 0, 0, 1}), null));
        headers.add("x-forwarded-for", "10.0.0.1");
        assertEquals(Names.LOCAL_ONLY, PageAccess.names(headers, InetAddress.getLoopbackAddress(), null));
    }
}
