// SPDX-License-Identifier: Apache-2.0
package io.synod.soak;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** A defect of the product that makes a procedure fail, as testing/soak/known-failures.txt describes it. */
record KnownFailure(String procedure, Pattern pattern, String cause)
{
    /** Stands for the procedure of a failure that no particular procedure causes. */
    static final String ANY = "*";

    static List<KnownFailure> readAll(final Path file) throws IOException
    {
        return Files.readAllLines(file).stream().filter(line -> !line.isBlank() && !line.startsWith("#"))
            .map(KnownFailure::parse).toList();
    }

    static KnownFailure parse(final String line)
    {
        final String[] fields = line.split(" \\| ", -1);
        if (fields.length != 3)
        {
            throw new IllegalArgumentException("expected PROCEDURE | PATTERN | CAUSE, but found: " + line);
        }
        return new KnownFailure(fields[0], Pattern.compile(fields[1]), fields[2]);
    }

    /** The pattern must match the whole failure, in which each run of white space counts as one space. */
    boolean explains(final String failedProcedure, final String failure)
    {
        return (procedure.equals(ANY) || procedure.equals(failedProcedure)) &&
            pattern.matcher(failure.replaceAll("\\s+", " ")).matches();
    }
}
