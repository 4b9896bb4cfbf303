// SPDX-License-Identifier: Apache-2.0
package io.synod.soak;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * One step of the complete soak test, as testing/soak/parts.txt describes it.
 *
 * @param settings values of the properties that begin with {@code synod.soak.}.
 */
record Part(String name, Map<String, String> settings, List<String> procedures)
{
    static List<Part> readAll(final Path file) throws IOException
    {
        final List<Part> parts = new ArrayList<>();
        for (final String line : Files.readAllLines(file))
        {
            if (line.isBlank() || line.startsWith("#"))
            {
                continue;
            }
            final List<String> words = List.of(line.strip().split(" +"));
            if (line.startsWith(" "))
            {
                parts.get(parts.size() - 1).procedures.addAll(words);
            }
            else
            {
                parts.add(new Part(words.get(0), words.stream().skip(1).map(word -> word.split("=", 2))
                    .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1])), new ArrayList<>()));
            }
        }
        return parts;
    }
}
