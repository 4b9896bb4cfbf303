// SPDX-License-Identifier: Apache-2.0
package io.synod.linearizability;

import java.util.List;
import java.util.stream.Collectors;

/**
 * A set of operations that no sequential order explains, in the order of their calls. {@code operationCount} is the
 * size of the whole history, and {@code states} are the possible states of the system before these operations.
 */
record Contradiction<S, I, O>(List<Operation<I, O>> operations, int operationCount, List<S> states)
{
    private static final int MAX_STATES = 5;

    String inWords(final String ofKey)
    {
        final int others = operationCount - operations.size();
        final String whatever = others == 0 ? "" : ", regardless of the other " + others;
        final String lines = operations.stream().map(operation -> "\n  " + operation).collect(Collectors.joining());
        final String these = operations.size() == 1 ? "this operation" : "these " + operations.size() + " operations";
        return "Not linearizable: no order explains " + these + ofKey + whatever + ":" + lines +
            "\nThe state before was " + statesInWords();
    }

    private String statesInWords()
    {
        final String some = states.stream().limit(MAX_STATES).map(String::valueOf).collect(Collectors.joining(" or "));
        return states.size() <= MAX_STATES ? some : some + " or one of " + (states.size() - MAX_STATES) + " others";
    }
}
