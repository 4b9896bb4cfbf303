// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Checks that the build has run {@code config/LimitInlining.java} on each module of the hot path. */
class LimitInliningTest
{
    /** The last of the instructions that the step appends. */
    private static final Pattern PADDING = Pattern.compile("324: nop\\s+325: athrow");
    private static final Pattern FRAME_WITHOUT_LOCALS =
        Pattern.compile("locals = \\[]\\s+stack = \\[ class java/lang/Throwable ]");

    @ParameterizedTest
    @ValueSource(strings = {"io.synod.role.Proposer", "io.synod.journal.MappedJournal",
        "io.synod.transport.MessageReader", "io.synod.client.ClientCore"})
    void largerMethodsAreTooLongToBeInlined(final String name)
    {
        final StringWriter listing = new StringWriter();
        final PrintWriter out = new PrintWriter(listing);
        assertEquals(0, ToolProvider.findFirst("javap").orElseThrow()
            .run(out, out, "-p", "-v", "-cp", System.getProperty("java.class.path"), name), listing::toString);
        assertTrue(PADDING.matcher(listing.toString()).find(), name + " has no padded method");
        assertFalse(FRAME_WITHOUT_LOCALS.matcher(listing.toString()).find(), name + " has a frame without arguments");
    }
}
