// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.upgrade;

/**
 * The end of the key with which a consumer announces itself. If a key lacks it, clients of 1.1.0 refuse to add
 * partitions, and rank the group's consumers differently.
 */
public final class ConsumerKey
{
    public static final String SUFFIX = "+";

    private ConsumerKey()
    {
    }
}
