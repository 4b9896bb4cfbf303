// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper.snapshot;

import java.util.List;

/** What an import omits: the number of sessions, the paths of their ephemeral nodes, and the paths that had a quota. */
public record ImportOmissions(int sessions, List<String> ephemeral, List<String> quotas)
{
}
