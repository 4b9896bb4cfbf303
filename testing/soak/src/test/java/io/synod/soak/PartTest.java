// SPDX-License-Identifier: Apache-2.0
package io.synod.soak;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

import org.junit.jupiter.api.Test;

import io.synod.soak.cluster.Installation;
import io.synod.soak.procedures.Procedure;
import io.synod.testkit.JavaProcess;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class PartTest
{
    private static List<Part> parts() throws IOException
    {
        return Part.readAll(Path.of("parts.txt"));
    }

    private static Set<String> procedures()
    {
        return Procedure.all().stream().map(Procedure::name).collect(Collectors.toCollection(TreeSet::new));
    }

    @Test
    void thePartsCoverEveryProcedure() throws IOException
    {
        assertEquals(procedures(), parts().stream().flatMap(part -> part.procedures().stream())
            .collect(Collectors.toCollection(TreeSet::new)));
    }

    @Test
    void theUpgradeStartsFromTheLastRelease() throws IOException
    {
        final List<String> releases = Files.readAllLines(Path.of("releases.txt"));
        assertEquals(releases.get(releases.size() - 1).split(" ", 2)[0], Installation.LAST_RELEASE);
    }

    @Test
    void aPartHasTheConditionsOfProductionUnderLoad() throws IOException
    {
        assertTrue(parts().stream().map(Part::settings)
            .anyMatch(settings -> "true".equals(settings.get("production")) && "true".equals(settings.get("load"))));
    }

    @Test
    void theDefaultsMeetProceduresThatMustDisturbNoClient() throws IOException
    {
        final Set<String> applied = parts().stream().filter(part -> "true".equals(part.settings().get("production")))
            .flatMap(part -> part.procedures().stream()).collect(Collectors.toSet());
        assertTrue(Procedure.all().stream().anyMatch(each -> !each.isFault() && applied.contains(each.name())));
    }

    @Test
    void theScriptListsTheParts() throws IOException, InterruptedException
    {
        assertEquals(parts().stream().map(Part::name).distinct().toList(),
            JavaProcess.outputOf(new ProcessBuilder("bash", "run", "--list")).lines().toList());
    }

    @Test
    void eachKnownFailureNamesAProcedure() throws IOException
    {
        for (final KnownFailure known : KnownFailure.readAll(Path.of("known-failures.txt")))
        {
            assertTrue(known.procedure().equals(KnownFailure.ANY) || procedures().contains(known.procedure()),
                known.procedure());
        }
    }
}
