// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.format;

import java.util.List;

import io.synod.Caller;
import io.synod.store.KeyFolders;

/** Confines a client with grants of the form {@code consume=TOPIC:GROUP} to the {@link GroupKeys} of its groups. */
public final class GroupRights
{
    private GroupRights()
    {
    }

    /**
     * Returns the folders in the store of a log {@code TOPIC/groups}. Each has a subfolder per group. {@link
     * GroupKeys#LIVE} comes first, because a client can end only the leases of keys in the first folder.
     */
    public static KeyFolders foldersOf(final String logName)
    {
        return new KeyFolders(List.of(GroupKeys.LIVE, GroupKeys.OFFSETS),
            (caller, key) -> refusal(caller, logName, key));
    }

    private static String refusal(final Caller caller, final String logName, final String key)
    {
        final String topic = logName.substring(0, Math.max(0, logName.lastIndexOf('/')));
        final String[] parts = key.split("/", -1);
        final String group = parts.length > 2 ? parts[1] : "";
        final boolean isOtherGroup =
            GroupKeys.isName(group) && !List.of(caller.prefix().split(" ", -1)).contains(group + "/");
        final String command = ": issue credentials with 'synod keys client " + caller.name() + " --grant ";
        return "'" + caller.name() + "' has no grant for " + (isOtherGroup ?
            "the group '" + group + "' of the topic '" + topic + "'" + command + "consume=" + topic + ":" + group +
            " ...'" :
            "all groups of the topic '" + topic + "'" + command + "read=" + logName + " ...' to list them, or with " +
            "append,read to change them");
    }
}
