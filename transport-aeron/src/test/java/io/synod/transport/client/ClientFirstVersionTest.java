// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import java.io.IOException;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.synod.transport.CallLog;
import io.synod.transport.GoldenFile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * Frames of earlier versions of the schema are still understood: of version 0 and 2, as the released commits
 * {@code 2ee688a} and {@code 5d31bcc3} sent them, and of versions 1 and 3.
 */
class ClientFirstVersionTest
{
    private final CallLog<Inboxes> today = new CallLog<>(Inboxes.class);
    private final CallLog<Inboxes> arrived = new CallLog<>(Inboxes.class);

    private void isReadAsToday(final ClientMessage message, final int version) throws IOException
    {
        final byte[] frame = GoldenFile.read(message, "version" + version, "client");
        assumeTrue(frame != null, "version " + version + " had no such message");
        message.send(ClientLoopback.to(today.inbox(), version));

        assertTrue(ClientFrames.deliver(new Adapters(arrived.inbox()), frame));

        assertEquals(asOf(version, today.calls().toString()), arrived.calls().toString());
    }

    @ParameterizedTest
    @EnumSource
    void messageIsReadAsToday(final ClientMessage message) throws IOException
    {
        isReadAsToday(message, 0);
    }

    @ParameterizedTest
    @EnumSource
    void messageOfVersion1IsReadAsToday(final ClientMessage message) throws IOException
    {
        isReadAsToday(message, 1);
    }

    @ParameterizedTest
    @EnumSource
    void messageOfVersion2IsReadAsToday(final ClientMessage message) throws IOException
    {
        isReadAsToday(message, 2);
    }

    @ParameterizedTest
    @EnumSource
    void messageOfVersion3IsReadAsToday(final ClientMessage message) throws IOException
    {
        isReadAsToday(message, 3);
    }

    @ParameterizedTest
    @EnumSource
    void messageOfVersion4IsReadAsToday(final ClientMessage message) throws IOException
    {
        isReadAsToday(message, 4);
    }

    @ParameterizedTest
    @EnumSource
    void messageOfVersion5IsReadAsToday(final ClientMessage message) throws IOException
    {
        isReadAsToday(message, 5);
    }

    @ParameterizedTest
    @EnumSource
    void messageOfVersion6IsReadAsToday(final ClientMessage message) throws IOException
    {
        isReadAsToday(message, 6);
    }

    /** What an earlier version does not say is empty, or 0. */
    private static String asOf(final int version, final String today)
    {
        final String unchecked = today.replace("checksPositions=true", "checksPositions=false");
        if (version == 6)
        {
            return unchecked;
        }
        final String narrow = unchecked.replaceFirst("wideWindow=[0-9]+", "wideWindow=0")
            .replaceAll("(knowsFilters|takesSubjects)=true", "$1=false");
        if (version == 5)
        {
            return narrow;
        }
        final String undeclared = narrow.replaceAll("((featureLevel|undeclaredReaders)=.)[^]]*", "$10")
            .replaceAll("(isSealed=.)true", "$1false");
        if (version == 4)
        {
            return undeclared;
        }
        final String released = undeclared.replace("knowsProducers=true", "knowsProducers=false");
        if (version == 3)
        {
            return released;
        }
        final String earlier = released
            .replaceFirst("(onMemberChanged.* )true]", "$1false]")
            .replaceFirst("(release=.)[^]]*", "$1")
            .replaceFirst("(backupAgeMs=.)[^]]*", "$1-1")
            .replaceFirst("(forces=.)[^]]*", "$10")
            .replaceAll("(Times=..)[^]]*", "$1" + "0, ".repeat(MemberStatus.TIMES - 1) + "0");
        return version > 0 ? earlier : earlier
            .replaceFirst("formation=[0-9-]+", "formation=0").replace("knowsPositions=true", "knowsPositions=false");
    }
}
