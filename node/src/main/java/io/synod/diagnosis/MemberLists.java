// SPDX-License-Identifier: Apache-2.0
package io.synod.diagnosis;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;

import io.synod.protocol.ConfigException;
import io.synod.protocol.MemberSet;
import io.synod.transport.aeron.MemberAddress;
import io.synod.transport.aeron.MemberAddresses;

/**
 * Compares the members' {@code members} options. They may differ harmlessly, because a machine may have several names.
 * But if members do not hear each other, a difference is the most likely cause.
 */
final class MemberLists
{
    private final Map<Integer, MemberAddresses> listsByMember = new LinkedHashMap<>();

    MemberLists(final List<MemberAnswer> answers)
    {
        answers.stream().filter(answer -> answer.status() != null && !answer.status().members.isEmpty())
            .forEach(this::add);
    }

    private void add(final MemberAnswer answer)
    {
        try
        {
            listsByMember.put(answer.address().memberId(), MemberAddresses.parse(answer.status().members));
        }
        catch (final ConfigException ex)
        {
            // Skip the list. A later release may use a format that this one cannot parse.
        }
    }

    /** Reports lists with different member ids. That is worse than different addresses, as the majorities differ. */
    void diagnose(final List<Symptom> symptoms)
    {
        final Map<String, StringJoiner> usersByValue = new LinkedHashMap<>();
        listsByMember.forEach((reporter, list) -> usersByValue.computeIfAbsent(
            MemberSet.toString(list.members()), ids -> new StringJoiner(", ")).add(reporter.toString()));
        if (usersByValue.size() > 1)
        {
            final StringJoiner found =
                new StringJoiner("; ", "the members were started with different --members: ", "");
            usersByValue.forEach((ids, who) -> found.add(ids + " (at " + who + ")"));
            symptoms.add(new Symptom(
                found.toString(),
                "a member that is missing from a list is rejected, and waits forever",
                "start all members with the same --members; if the cluster has never had a leader, also empty the " +
                    "data directory of each member that had a wrong list"));
        }
    }

    /** Lists the addresses configured for one member, and which members use each; null if all agree. */
    String differencesAbout(final int memberId)
    {
        return differences(memberId, new LinkedHashMap<>());
    }

    /** As {@link #differencesAbout}, but also compares the address that was given to this command-line tool. */
    String differencesFrom(final MemberAddress address)
    {
        final Map<String, StringJoiner> usersByValue = new LinkedHashMap<>();
        usersByValue.put(address.endpoint().toLowerCase(Locale.ROOT), new StringJoiner(", ").add("this command"));
        return differences(address.memberId(), usersByValue);
    }

    private String differences(final int memberId, final Map<String, StringJoiner> usersByValue)
    {
        listsByMember.forEach((reporter, list) ->
        {
            if (list.contains(memberId))
            {
                usersByValue.computeIfAbsent(list.address(memberId).endpoint().toLowerCase(Locale.ROOT),
                    endpoint -> new StringJoiner(", ")).add("member " + reporter);
            }
        });
        if (usersByValue.size() < 2)
        {
            return null;
        }
        final StringJoiner text = new StringJoiner("; ", "--members has different addresses for member " + memberId +
            ": ", "");
        usersByValue.forEach((endpoint, who) -> text.add(endpoint + " (" + who + ")"));
        return text.toString();
    }
}
