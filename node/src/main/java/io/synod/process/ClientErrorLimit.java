// SPDX-License-Identifier: Apache-2.0
package io.synod.process;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

import org.agrona.ErrorHandler;

/**
 * Limits how many entries clients can add to the node's error log, which has a fixed size and one entry per distinct
 * error. Error messages may contain names sent by clients, and each name would create another entry. So errors are
 * grouped into kinds by the line of code that threw them. Only a few distinct messages of each kind are logged, and the
 * rest share one entry.
 */
final class ClientErrorLimit implements ErrorHandler
{
    static final int DISTINCT_OF_A_KIND = 4;

    private final ErrorHandler log;
    private final Map<String, Set<String>> textsOfKind = new HashMap<>();
    private final Map<String, Throwable> others = new HashMap<>();

    ClientErrorLimit(final ErrorHandler log)
    {
        this.log = log;
    }

    /** Called by any thread of the media driver. */
    @Override
    public synchronized void onError(final Throwable error)
    {
        final StackTraceElement[] stack = error.getStackTrace();
        final String kind = error.getClass().getName() + " at " + (stack.length == 0 ? "an unknown place" : stack[0]);
        final Set<String> texts = textsOfKind.computeIfAbsent(kind, key -> new HashSet<>());
        final String text = String.valueOf(error.getMessage());
        final boolean isLoggedAsIs =
            texts.contains(text) || texts.size() < DISTINCT_OF_A_KIND && texts.add(text);
        log.onError(isLoggedAsIs ? error : others.computeIfAbsent(kind, key -> new IllegalStateException(
            "more errors of the kind " + key + ", with other texts")));
    }
}
