// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

import io.synod.support.MessageDigests;
import io.synod.tree.Identity;

/** Authenticates ZooKeeper's {@code digest} scheme: a user name and a password. */
final class Digests
{
    static final Identity SUPERUSER = new Identity(Identity.SUPER, "");

    /** The superuser's digest, or null if there is none. Digests is not a record, whose toString() would print it. */
    private final String superDigest;

    Digests(final String superDigest)
    {
        this.superDigest = superDigest;
    }

    /** Returns the identities that {@code name:password} proves. */
    List<Identity> identitiesOf(final byte[] nameAndPassword)
    {
        final String text = new String(nameAndPassword, StandardCharsets.UTF_8);
        final byte[] hash = MessageDigests.of("SHA1").digest(text.getBytes(StandardCharsets.UTF_8));
        final String digest = text.split(":", 2)[0] + ":" + Base64.getEncoder().encodeToString(hash);
        final List<Identity> identities = new ArrayList<>();
        if (digest.equals(superDigest))
        {
            identities.add(SUPERUSER);
        }
        identities.add(new Identity("digest", digest));
        return identities;
    }
}
