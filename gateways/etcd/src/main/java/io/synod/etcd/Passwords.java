// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Pattern;

import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import org.springframework.security.crypto.bcrypt.BCrypt;

import io.synod.support.Daemon;

/**
 * Hashes and verifies passwords. That is deliberately slow, so it runs on one separate thread, where a flood of
 * attempts cannot delay other calls.
 * <p>
 * Hashes are bcrypt, as in etcd, so that users can be imported and exported. Passwords that are too long for bcrypt
 * are stored as a salt followed by a PBKDF2 hash, which is accepted for a password of any length.
 */
final class Passwords
{
    /** The default bcrypt cost, as in etcd. */
    static final int DEFAULT_COST = 10;

    private static final Pattern BCRYPT = Pattern.compile("\\$2[aby]\\$(0[4-9]|[12][0-9]|3[01])\\$[./A-Za-z0-9]{53}");
    private static final int MAX_BCRYPT_BYTES = 72;
    private static final String ALGORITHM = "PBKDF2WithHmacSHA256";
    private static final int ITERATIONS = 200_000;
    private static final int SALT_LENGTH = 16;
    private static final int HASH_LENGTH = 32;
    private static final int MAX_WAITING = 64;
    /** The limit on pending attempts per address, so that one address cannot fill the queue. */
    private static final int MAX_PER_ADDRESS = 16;

    private final Map<String, Integer> waiting = new ConcurrentHashMap<>();
    private final int cost;
    private final Executor thread;

    /** Creates a hasher. {@code cost} is bcrypt's cost factor: each increment doubles the time. */
    Passwords(final int cost, final Executor thread)
    {
        this.cost = cost;
        this.thread = thread;
    }

    /** Creates the hashing executor. Its thread exits when idle, so it need not be closed. */
    static Executor newThread()
    {
        final ThreadPoolExecutor executor = new ThreadPoolExecutor(
            1, 1, 1, TimeUnit.SECONDS, new ArrayBlockingQueue<>(MAX_WAITING), new Daemon("synod-etcd-passwords"));
        executor.allowCoreThreadTimeOut(true);
        return executor;
    }

    private <T> CompletableFuture<T> runAsync(final Supplier<T> work)
    {
        try
        {
            return CompletableFuture.supplyAsync(work, thread);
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

    CompletableFuture<ByteString> hash(final String password)
    {
        return runAsync(() ->
        {
            final byte[] bytes = password.getBytes(StandardCharsets.UTF_8);
            if (bytes.length <= MAX_BCRYPT_BYTES)
            {
                return ByteString.copyFromUtf8(BCrypt.hashpw(bytes, BCrypt.gensalt(cost)));
            }
            final byte[] salt = new byte[SALT_LENGTH];
            new SecureRandom().nextBytes(salt);
            return ByteString.copyFrom(salt).concat(ByteString.copyFrom(pbkdf2(password, salt)));
        });
    }

    /** Decodes and validates the field {@code hashedPassword} of a request. */
    static ByteString parse(final String hashedPassword)
    {
        final Status invalid =
            Status.INVALID_ARGUMENT.withDescription("synod: hashedPassword must be a bcrypt hash, encoded in Base64");
        try
        {
            final ByteString hashed = ByteString.copyFrom(Base64.getDecoder().decode(hashedPassword));
            if (isPbkdf2(hashed) || BCRYPT.matcher(hashed.toStringUtf8()).matches())
            {
                return hashed;
            }
        }
        catch (final IllegalArgumentException ex)
        {
            throw invalid.withCause(ex).asRuntimeException();
        }
        throw invalid.asRuntimeException();
    }

    /** Verifies a password. {@code from} is the client's address, whose pending attempts are limited. */
    CompletableFuture<Boolean> verify(final String from, final String password, final ByteString hashed)
    {
        final boolean isTooMany = waiting.merge(from, 1, Integer::sum) > MAX_PER_ADDRESS;
        final CompletableFuture<Boolean> found = isTooMany ? refused() : runAsync(() -> matches(password, hashed));
        return found.whenComplete((matches, ex) ->
            waiting.computeIfPresent(from, (address, count) -> count == 1 ? null : count - 1));
    }

    private static boolean isPbkdf2(final ByteString hashed)
    {
        return hashed.size() == SALT_LENGTH + HASH_LENGTH;
    }

    private static boolean matches(final String password, final ByteString hashed)
    {
        if (!isPbkdf2(hashed))
        {
            return BCrypt.checkpw(password.getBytes(StandardCharsets.UTF_8), hashed.toStringUtf8());
        }
        return MessageDigest.isEqual(pbkdf2(password, hashed.substring(0, SALT_LENGTH).toByteArray()),
            hashed.substring(SALT_LENGTH).toByteArray());
    }

    private static byte[] pbkdf2(final String password, final byte[] salt)
    {
        try
        {
            // Append a newline, because some JDKs reject an empty password.
            final char[] characters = (password + '\n').toCharArray();
            return SecretKeyFactory.getInstance(ALGORITHM)
                .generateSecret(new PBEKeySpec(characters, salt, ITERATIONS, HASH_LENGTH * Byte.SIZE)).getEncoded();
        }
        catch (final GeneralSecurityException ex)
        {
            throw new IllegalStateException("this JDK has no " + ALGORITHM, ex);
        }
    }
}
