// SPDX-License-Identifier: Apache-2.0
package io.synod.server;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

import io.synod.Caller;
import io.synod.session.Claimant;
import io.synod.transport.keys.Party;
import io.synod.transport.keys.Party.Right;

import static java.nio.charset.StandardCharsets.US_ASCII;

/**
 * The credentials that a request came with, and what is derived from them. Nothing here depends on the cluster's
 * secret, so it is the same on all members and after the secret is rotated.
 *
 * @param owner  identifies the credentials as the owner of sessions and connections; never 0 or negative. The lower
 *               half is a hash of the name, which is all that release 0.0.3 records and compares. The upper half is a
 *               hash of name, rights and prefix.
 * @param caller what a state machine is told.
 * @param catalogCaller what the catalog is told: its keys are the names of logs, so the prefix is that of log names.
 */
public record Sender(Party party, long owner, Caller caller, Caller catalogCaller)
{
    private static final long LOWER_HALF = 0xFFFF_FFFFL;

    public static Sender of(final Party party)
    {
        return new Sender(party, hashOfAll(party) << Integer.SIZE | hashOfName(party.name()),
            callerOf(party, party.prefix()), callerOf(party, party.isLimitedToLogs() ? party.logs() : ""));
    }

    private static Caller callerOf(final Party party, final String prefix)
    {
        return new Caller(
            party.name(), prefix, party.may(Right.APPEND), party.may(Right.READ), party.may(Right.ADMINISTER));
    }

    /** FNV-1a. */
    private static long hashOfName(final String name)
    {
        long hash = 0xcbf29ce484222325L;
        for (int i = 0; i < name.length(); i++)
        {
            hash = (hash ^ name.charAt(i)) * 0x100000001b3L;
        }
        return hash >>> Integer.SIZE | 1;
    }

    private static long hashOfAll(final Party party)
    {
        try
        {
            final byte[] digest = MessageDigest.getInstance("SHA-256").digest(party.toString().getBytes(US_ASCII));
            return Math.max(1, ByteBuffer.wrap(digest).getInt() >>> 1);
        }
        catch (final NoSuchAlgorithmException ex)
        {
            throw new IllegalStateException("every JVM has SHA-256", ex);
        }
    }

    /** Whether these credentials may use what has this recorded owner; 0 stands for anybody. */
    boolean owns(final long recorded)
    {
        return recorded == owner || recorded == (owner & LOWER_HALF) || recorded == 0;
    }

    /** Named subscriptions belong to a client's name, so they outlast a change of its rights. */
    public Claimant claimant()
    {
        return new Claimant(party.isMember() ? Claimant.CLUSTER : party.name(), caller.mayAdminister());
    }
}
