// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.exhaustive;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A number for each message that was ever sent: the same one for equal messages. */
final class Messages
{
    private final StateDigest digests = new StateDigest();
    private final Map<StateDigest.Digest, Integer> ids = new HashMap<>();
    private final List<Message> messages = new ArrayList<>();

    int idOf(final Message message)
    {
        final Integer known = ids.putIfAbsent(digests.of(message), messages.size());
        if (known != null)
        {
            return known;
        }
        messages.add(message);
        return messages.size() - 1;
    }

    Message get(final int id)
    {
        return messages.get(id);
    }

    int count()
    {
        return messages.size();
    }
}
