// SPDX-License-Identifier: Apache-2.0
package io.synod.tree;

import io.synod.annotation.Internal;

/** An identity that a client has established, such as {@code ip:10.0.0.1}. */
@Internal
public record Identity(String scheme, String id)
{
    /** Matches every client. */
    public static final Identity ANYONE = new Identity("world", "anyone");

    /** The superuser scheme, which bypasses all ACLs. */
    public static final String SUPER = "super";
}
