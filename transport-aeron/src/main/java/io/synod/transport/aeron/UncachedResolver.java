// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Random;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Resolves host names while bypassing the JVM's cache. The JVM caches an answer for 30 seconds, and the setting for
 * that ({@code networkaddress.cache.ttl}) affects the whole application. But the cache is case-sensitive and host names
 * are not, so each lookup randomizes the name's case.
 */
final class UncachedResolver implements HostNames.Resolver
{
    /**
     * Only this many letters are randomized, which gives about a thousand spellings. This bounds the size of the JVM's
     * cache if the application has configured it never to expire.
     */
    private static final int SPELLED_LETTERS = 10;

    @Override
    public InetAddress resolve(final String host) throws UnknownHostException
    {
        try
        {
            return InetAddress.getByName(spell(host, ThreadLocalRandom.current()));
        }
        catch (final UnknownHostException ex)
        {
            // A few name services are case-sensitive.
            return InetAddress.getByName(host);
        }
    }

    static String spell(final String host, final Random random)
    {
        final StringBuilder spelled = new StringBuilder(host);
        int letters = 0;
        for (int i = 0; i < host.length() && letters < SPELLED_LETTERS; i++)
        {
            if (Character.isLetter(host.charAt(i)))
            {
                letters++;
                spelled.setCharAt(i, random.nextBoolean() ?
                    Character.toUpperCase(host.charAt(i)) : Character.toLowerCase(host.charAt(i)));
            }
        }
        return spelled.toString();
    }
}
