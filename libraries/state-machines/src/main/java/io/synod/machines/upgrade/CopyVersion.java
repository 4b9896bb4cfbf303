// SPDX-License-Identifier: Apache-2.0
package io.synod.machines.upgrade;

/**
 * The number at the end of an answer to a copy of the tree. Only ZooKeeper gateways of 1.1.0 read it. Without it, they
 * would store session passwords unhashed, and send no sweeps.
 */
public final class CopyVersion
{
    public static final int REPORTED = 7;

    private CopyVersion()
    {
    }
}
