// SPDX-License-Identifier: Apache-2.0
package io.synod.tree;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import io.synod.tree.TreeDriver.Client;
import io.synod.tree.TreeOp.Lifetime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class AccessRulesTest
{
    private final TreeDriver host = new TreeDriver();
    private final Client client = host.open();

    private static TreeOp node(final List<Acl> acl)
    {
        return new TreeOp.Create("/n", null, acl, Lifetime.PERSISTENT, true, 0);
    }

    private static List<Acl> ofNet(final String net)
    {
        return List.of(new Acl(Acl.ALL, new Identity("ip", net)));
    }

    private static boolean isWithin(final String address, final String net)
    {
        return AccessRules.allows(ofNet(net), Acl.READ, List.of(new Identity("ip", address)));
    }

    /** The JDK looks up what it cannot read, and no test can see that without a name server. */
    @Test
    void noAddressIsHandedToTheJdk() throws IOException
    {
        for (final String name : List.of("AccessRules.class", "IpNet.class"))
        {
            try (InputStream in = AccessRules.class.getResourceAsStream(name))
            {
                assertFalse(new String(in.readAllBytes(), StandardCharsets.ISO_8859_1).contains("java/net/"), name);
            }
        }
    }

    @Test
    void whatIsNoAddressIsRefused()
    {
        for (final String text : List.of("", "300.1.1.1", ".:", "1.2.3", "1.2.3.4.", "1.2.3.+4", "1.2.3.4/",
            "1.2.3.4/33", "1.2.3.4/-1", "localhost", ":", ":::", "1::2::3", "::12345", "::g", ":1::", "1:2:3:4:5:6:7",
            "1:2:3:4:5:6:7:8:9", "1:2:3:4::5:6:7:8", "1.2.3.4::", "::1.2.3.4:1", "::300.1.1.1", "::1/129", "::1%lo"))
        {
            assertEquals(TreeError.INVALID_ACL, host.change(client, node(ofNet(text))).error(), text);
            // An import brings lists as they are.
            assertFalse(isWithin("1.2.3.4", text) || isWithin("0:0:0:0:0:0:0:1", text), text);
        }
    }

    @Test
    void addressesAreReadInAllTheirForms()
    {
        assertTrue(isWithin("10.1.127.3", "10.1.0.0/17"));
        assertFalse(isWithin("10.1.128.3", "10.1.0.0/17"));
        assertTrue(isWithin("255.0.0.1", "0.0.0.0/0"));
        assertTrue(isWithin("10.1.2.3", "::ffff:10.1.2.3"));
        assertTrue(isWithin("0:0:0:0:0:0:0:1", "::1"));
        assertFalse(isWithin("0:0:0:0:0:0:0:1", "::"));
        assertTrue(isWithin("2001:db8:0:0:0:0:102:304", "2001:DB8::1.2.3.4"));
        assertTrue(isWithin("2001:db8:7fff:0:0:0:0:1", "2001:db8::/33"));
        assertFalse(isWithin("2001:db8:8000:0:0:0:0:1", "2001:db8::/33"));
        assertFalse(isWithin("10.1.2.3", "::/0"));
    }

    /** It takes a fraction of a second, and minutes if each entry is compared with all others. */
    @Test
    @Timeout(value = 1, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aLongListKeepsItsOrderAndLosesWhatIsThereTwice()
    {
        final List<Acl> once = IntStream.range(0, 200_000).mapToObj(i -> new Acl(-i, Identity.ANYONE)).toList();
        final List<Acl> twice = new ArrayList<>(once);
        twice.addAll(once);
        assertTrue(once.equals(AccessRules.resolve(twice, TreeDriver.NOBODY, Long.MAX_VALUE, true)));
    }

    @Test
    void theIdentitiesOfACallerDoNotMultiplyAChangeWithoutLimit()
    {
        final List<Identity> caller =
            IntStream.range(0, 1_000).mapToObj(i -> new Identity("digest", i + ":x")).toList();
        final List<Acl> own = IntStream.range(0, 200).mapToObj(i -> new Acl(i, new Identity("auth", ""))).toList();
        assertEquals(TreeError.INVALID_ACL, host.change(client, caller, node(own)).get(0).error());

        final TreeOp[] many = new TreeOp[200];
        Arrays.fill(many, node(own.subList(0, 1)));
        assertTrue(host.change(client, caller, many).stream().anyMatch(each -> each.error() == TreeError.INVALID_ACL));
        assertEquals(TreeError.OK, host.change(client, caller, many[0]).get(0).error());
    }
}
