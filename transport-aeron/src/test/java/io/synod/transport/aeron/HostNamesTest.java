// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import org.junit.jupiter.api.Test;

import io.synod.protocol.ConfigException;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class HostNamesTest
{
    private final CountDownLatch isAnswered = new CountDownLatch(1);
    private final AtomicInteger asked = new AtomicInteger();

    private InetAddress whenAnswered(final String host) throws UnknownHostException
    {
        asked.incrementAndGet();
        try
        {
            assertTrue(isAnswered.await(1, TimeUnit.MINUTES));
        }
        catch (final InterruptedException ex)
        {
            throw new AssertionError(ex);
        }
        return InetAddress.getByAddress(host, new byte[]{ 127, 0, 0, 1 });
    }

    private static Throwable problemOf(final CompletableFuture<InetAddress> lookup)
    {
        return assertThrows(CompletionException.class, lookup::join).getCause();
    }

    @Test
    void whoAsksForANameThatIsLookedUpGetsTheSameAnswer()
    {
        final HostNames names = new HostNames(this::whenAnswered);
        final CompletableFuture<InetAddress> first = names.find("a.test");
        assertSame(first, names.find("a.test"));
        final CompletableFuture<InetAddress> other = names.find("b.test");
        isAnswered.countDown();
        assertEquals("a.test", first.join().getHostName());
        assertEquals("b.test", other.join().getHostName());
        assertEquals(2, asked.get());
        names.find("a.test").join();
        assertEquals(3, asked.get());
    }

    @Test
    void lookupsThatAreTooManyFailAtOnceAndSucceedLater()
    {
        final HostNames names = new HostNames(this::whenAnswered);
        final List<CompletableFuture<InetAddress>> lookups = new ArrayList<>();
        while (lookups.isEmpty() || !lookups.get(lookups.size() - 1).isDone())
        {
            lookups.add(names.find(lookups.size() + ".test"));
        }
        final CompletableFuture<InetAddress> tooMany = lookups.remove(lookups.size() - 1);
        assertEquals("256.test (256 other names are being looked up)", problemOf(tooMany).getMessage());
        isAnswered.countDown();
        lookups.forEach(CompletableFuture::join);
    }

    @Test
    void whateverGoesWrongIsTold()
    {
        final HostNames names = new HostNames(host ->
        {
            if (host.startsWith("unknown"))
            {
                throw new UnknownHostException(host);
            }
            throw new StackOverflowError();
        });
        assertInstanceOf(UnknownHostException.class, problemOf(names.find("unknown.test")));
        assertInstanceOf(StackOverflowError.class, problemOf(names.find("any.test")));
        assertEquals("members: '0=unknown.test:1' cannot be bound: host 'unknown.test' cannot be " +
            "resolved", assertThrows(ConfigException.class,
                () -> names.addressOf("unknown.test", "members: '0=unknown.test:1'")).getMessage());
    }

    @Test
    void addressesAreNotLookedUp()
    {
        final HostNames names = new HostNames(host ->
        {
            throw new AssertionError(host);
        });
        for (final String address : new String[]{ "127.0.0.1", "::1", "fe80::1%eth0" })
        {
            assertEquals(address, names.addressOf(address, "any"));
        }
    }
}
