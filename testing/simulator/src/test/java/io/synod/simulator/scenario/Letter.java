// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.scenario;

import java.util.List;
import java.util.function.Consumer;

import io.synod.port.Inbox;

/** A message on its way. The type is the first word of its text. It may be delivered more than once. */
record Letter(int from, int to, String type, String text, Consumer<Inbox> delivery)
{
    static final String HEARTBEAT = "heartbeat";

    boolean isHeartbeat()
    {
        return type.equals(HEARTBEAT);
    }

    boolean isOn(final int sender, final int receiver)
    {
        return from == sender && to == receiver;
    }

    /** Whether a script means this letter. Its text must have each of the words, as a whole word. */
    boolean isMeant(final String wantedType, final List<String> words)
    {
        return type.equals(wantedType) && List.of(text.split(" ")).containsAll(words);
    }

    @Override
    public String toString()
    {
        return Names.of(from) + " -> " + Names.of(to) + ": " + text;
    }
}
