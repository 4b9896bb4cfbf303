// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import io.synod.protocol.ConfigException;

/**
 * The allow list of ZooKeeper's four-letter words, which are monitoring commands such as {@code ruok}. It also applies
 * to the corresponding commands of the admin server.
 */
record AllowedWords(Set<String> words)
{
    /** All of ZooKeeper's four-letter words, so that the list in a zoo.cfg can be used unchanged. */
    private static final List<String> KNOWN = List.of("conf", "cons", "crst", "dirs", "dump", "envi", "gtmk", "hash",
        "isro", "mntr", "ruok", "srst", "srvr", "stat", "stmk", "wchc", "wchp", "wchs");

    static final AllowedWords ALL = new AllowedWords(Set.copyOf(KNOWN));

    /** Parses a list of words, as described at {@link GatewayConfig#withAllowedWords}. */
    static AllowedWords of(final Collection<String> listed)
    {
        final Set<String> words = new HashSet<>(Set.of("srvr"));
        for (final String entry : listed)
        {
            final String word = entry.strip();
            if (word.equals("*"))
            {
                words.addAll(KNOWN);
            }
            else if (KNOWN.contains(word))
            {
                words.add(word);
            }
            else if (!word.isEmpty())
            {
                throw new ConfigException("'" + word + "' is not a four-letter word of ZooKeeper: use * or any of " +
                    String.join(", ", KNOWN));
            }
        }
        return new AllowedWords(words);
    }

    /** Whether this is one of ZooKeeper's words and is not on the list. */
    boolean refuses(final String word)
    {
        return KNOWN.contains(word) && !words.contains(word);
    }

    /** Returns ZooKeeper's error message for a word that is not allowed. Solr and other tools match this text. */
    static String refusalOf(final String word)
    {
        return word + " is not executed because it is not in the whitelist.";
    }
}
