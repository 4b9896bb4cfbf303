// SPDX-License-Identifier: Apache-2.0
package io.synod.client.catalog;

import java.util.regex.Pattern;

/**
 * What a node reports about itself for the placement of logs.
 *
 * @param zone the name of a group of nodes that may fail together; empty if the node has no zone.
 * @param priority lower numbers are preferred as leader.
 */
public record Site(String zone, int priority)
{
    private static final int MAX_LENGTH = 63;
    private static final Pattern ZONE = Pattern.compile("([A-Za-z0-9][A-Za-z0-9._-]*)?");

    /** Throws {@link IllegalArgumentException} for an invalid name of a zone. */
    public Site
    {
        if (zone.length() > MAX_LENGTH || !ZONE.matcher(zone).matches())
        {
            throw new IllegalArgumentException("a zone must be up to " + MAX_LENGTH +
                " ASCII letters, digits, '.', '_' or '-', and start with a letter or digit");
        }
    }
}
