// SPDX-License-Identifier: Apache-2.0
package io.synod.tree;

import io.synod.annotation.Internal;

/** Who a client has proved to be, such as {@code ip:10.0.0.1}. */
@Internal
public record Identity(String scheme, String id)
{
    /** Everybody. */
    public static final Identity ANYONE = new Identity("world", "anyone");

    /** An identity of this scheme may do everything. */
    public static final String SUPER = "super";
}
