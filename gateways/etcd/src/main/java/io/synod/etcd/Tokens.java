// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.Signature;
import java.security.spec.X509EncodedKeySpec;
import java.util.Arrays;
import java.util.Base64;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.User;

/**
 * Issues and verifies authentication tokens. A token has four parts in Base64, separated by dots:
 * <pre>
 *   user name . stamp . end of the issuer's public key . signature of the first three parts
 * </pre>
 * Each gateway signs with a private key that exists only in its memory. The store has only the public keys, so the log,
 * snapshots and backups are not enough to forge a token. The stamp is an HMAC of the user's name and password hash,
 * keyed with a random value that is replaced whenever authentication is enabled. So changing the password or
 * re-enabling authentication invalidates the token. The stamp is checked before the signature, so that unauthenticated
 * clients cannot trigger signature checks.
 */
final class Tokens
{
    private static final String ALGORITHM = "Ed25519";
    private static final String STAMP_ALGORITHM = "HmacSHA256";
    private static final int PARTS = 4;
    private static final int STAMP_LENGTH = 16;
    private static final int KEY_ID_LENGTH = 9;
    private static final int MAX_VERIFIED = 10_000;

    /** Tokens whose signature has been verified. Verification is too slow to repeat for each call. */
    private final Set<String> verified = ConcurrentHashMap.newKeySet();
    /** Null until the first user signs in. */
    private volatile KeyPair keys;

    /** Returns the key with which other gateways verify this gateway's tokens. {@link Users#withIssuer} shares it. */
    ByteString publicKey()
    {
        return ByteString.copyFrom(keys().getPublic().getEncoded());
    }

    private KeyPair keys()
    {
        return keys != null ? keys : newKeys();
    }

    private synchronized KeyPair newKeys()
    {
        try
        {
            if (keys == null)
            {
                keys = KeyPairGenerator.getInstance(ALGORITHM).generateKeyPair();
            }
            return keys;
        }
        catch (final GeneralSecurityException ex)
        {
            throw new IllegalStateException("this JDK has no " + ALGORITHM, ex);
        }
    }

    /** Issues a token for a user whose password has been verified. */
    String issue(final Users users, final User user)
    {
        final String signed = String.join(".",
            encode(user.getName().toByteArray()), encode(stamp(users, user)), encode(idOf(publicKey()).toByteArray()));
        try
        {
            final Signature signature = Signature.getInstance(ALGORITHM);
            signature.initSign(keys().getPrivate());
            signature.update(signed.getBytes(StandardCharsets.US_ASCII));
            return remember(signed + "." + encode(signature.sign()));
        }
        catch (final GeneralSecurityException ex)
        {
            throw new IllegalStateException("this JDK cannot sign with " + ALGORITHM, ex);
        }
    }

    /** Returns the name of the token's user, or throws etcd's error for an invalid token. */
    String ownerOf(final Users users, final String token)
    {
        final String[] parts = token.split("\\.", PARTS);
        if (parts.length == PARTS)
        {
            final String name = new String(decode(parts[0]), StandardCharsets.UTF_8);
            final User user = users.find(name);
            final ByteString issuer = issuerOf(users, ByteString.copyFrom(decode(parts[2])));
            if (user != null && !user.getPassword().isEmpty() && issuer != null &&
                MessageDigest.isEqual(stamp(users, user), decode(parts[1])) &&
                (verified.contains(token) || isSigned(token, issuer.toByteArray(), decode(parts[3]))))
            {
                return name;
            }
        }
        throw EtcdError.INVALID_TOKEN.exception();
    }

    private static ByteString idOf(final ByteString publicKey)
    {
        return publicKey.substring(Math.max(0, publicKey.size() - KEY_ID_LENGTH));
    }

    /** Returns the public key with this id, either this gateway's or a stored one; null if there is none. */
    private ByteString issuerOf(final Users users, final ByteString id)
    {
        return keys != null && idOf(publicKey()).equals(id) ? publicKey() :
            users.issuers.stream().filter(key -> idOf(key).equals(id)).findFirst().orElse(null);
    }

    private boolean isSigned(final String token, final byte[] issuer, final byte[] claimed)
    {
        try
        {
            final Signature signature = Signature.getInstance(ALGORITHM);
            signature.initVerify(KeyFactory.getInstance(ALGORITHM).generatePublic(new X509EncodedKeySpec(issuer)));
            signature.update(token.substring(0, token.lastIndexOf('.')).getBytes(StandardCharsets.US_ASCII));
            final boolean isSigned = signature.verify(claimed);
            if (isSigned)
            {
                remember(token);
            }
            return isSigned;
        }
        catch (final GeneralSecurityException ex)
        {
            return false;
        }
    }

    private String remember(final String token)
    {
        if (verified.size() >= MAX_VERIFIED)
        {
            verified.clear();
        }
        verified.add(token);
        return token;
    }

    private static byte[] stamp(final Users users, final User user)
    {
        try
        {
            final Mac mac = Mac.getInstance(STAMP_ALGORITHM);
            mac.init(new SecretKeySpec(users.epoch.toByteArray(), STAMP_ALGORITHM));
            mac.update(user.getPassword().toByteArray());
            return Arrays.copyOf(mac.doFinal(user.getName().toByteArray()), STAMP_LENGTH);
        }
        catch (final GeneralSecurityException ex)
        {
            throw new IllegalStateException("this JDK has no " + STAMP_ALGORITHM, ex);
        }
    }

    private static String encode(final byte[] bytes)
    {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    private static byte[] decode(final String part)
    {
        try
        {
            return Base64.getUrlDecoder().decode(part);
        }
        catch (final IllegalArgumentException ex)
        {
            throw EtcdError.INVALID_TOKEN.exception();
        }
    }
}
