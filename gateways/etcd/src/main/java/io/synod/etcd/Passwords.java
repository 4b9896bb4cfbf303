// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

import com.google.protobuf.ByteString;

import io.synod.transport.aeron.Daemon;

/**
 * Hashes passwords, which is slow by intent, on a thread of its own: one at a time, so that those who try many take
 * nothing from others. What is stored is the salt and PBKDF2's result.
 */
final class Passwords
{
    private static final String ALGORITHM = "PBKDF2WithHmacSHA256";
    private static final int ITERATIONS = 200_000;
    private static final int SALT_LENGTH = 16;
    private static final int HASH_BITS = 256;
    private static final int MAX_WAITING = 64;
    /** So that an address that tries many passwords leaves room for others. */
    private static final int MAX_OF_ONE = 16;
    private static final Map<String, Integer> WAITING = new ConcurrentHashMap<>();
    private static final Executor THREAD = newThread();

    private Passwords()
    {
    }

    private static Executor newThread()
    {
        final ThreadPoolExecutor executor = new ThreadPoolExecutor(
            1, 1, 1, TimeUnit.SECONDS, new ArrayBlockingQueue<>(MAX_WAITING), new Daemon("synod-etcd-passwords"));
        executor.allowCoreThreadTimeOut(true);
        return executor;
    }

    private static <T> CompletableFuture<T> later(final Supplier<T> work)
    {
        try
        {
            return CompletableFuture.supplyAsync(work, THREAD);
        }
        catch (final RejectedExecutionException ex)
        {
            return refused();
        }
    }

    private static <T> CompletableFuture<T> refused()
    {
        return CompletableFuture.failedFuture(EtcdError.TOO_MANY_REQUESTS.exception());
    }

    static CompletableFuture<ByteString> hash(final String password)
    {
        return later(() ->
        {
            final byte[] salt = new byte[SALT_LENGTH];
            new SecureRandom().nextBytes(salt);
            return ByteString.copyFrom(salt).concat(ByteString.copyFrom(hash(password, salt)));
        });
    }

    /** Checks a password that came from an address. */
    static CompletableFuture<Boolean> verify(final String from, final String password, final ByteString hashed)
    {
        final boolean isTooMany = WAITING.merge(from, 1, Integer::sum) > MAX_OF_ONE;
        final CompletableFuture<Boolean> found = isTooMany ? refused() : later(() -> isRight(password, hashed));
        return found.whenComplete((isRight, ex) ->
            WAITING.computeIfPresent(from, (address, count) -> count == 1 ? null : count - 1));
    }

    private static boolean isRight(final String password, final ByteString hashed)
    {
        final byte[] bytes = hashed.toByteArray();
        return MessageDigest.isEqual(hash(password, Arrays.copyOf(bytes, SALT_LENGTH)),
            Arrays.copyOfRange(bytes, SALT_LENGTH, bytes.length));
    }

    private static byte[] hash(final String password, final byte[] salt)
    {
        try
        {
            // Some JDKs refuse an empty one.
            final char[] characters = (password + '\n').toCharArray();
            return SecretKeyFactory.getInstance(ALGORITHM)
                .generateSecret(new PBEKeySpec(characters, salt, ITERATIONS, HASH_BITS)).getEncoded();
        }
        catch (final GeneralSecurityException ex)
        {
            throw new IllegalStateException("each JDK has " + ALGORITHM, ex);
        }
    }
}
