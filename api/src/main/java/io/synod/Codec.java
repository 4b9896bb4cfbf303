// SPDX-License-Identifier: Apache-2.0
package io.synod;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * Converts values to commands and back. Several threads may call a codec at the same time. With Jackson:
 *
 * <pre>{@code
 * Codec<Order> codec = Codec.of(mapper::writeValueAsBytes, bytes -> mapper.readValue(bytes, Order.class));
 * }</pre>
 *
 * @param <T> the type of the values.
 */
public interface Codec<T>
{
    /**
     * Converts a value to a command.
     *
     * @param value the value; never null.
     * @return the command. It is copied before the append returns, so the calling thread may reuse the array.
     * @throws Exception if the value cannot be encoded. Nothing is appended.
     */
    byte[] encode(T value) throws Exception;

    /**
     * Converts a command to a value.
     *
     * @param command a copy of the command, which the codec may keep.
     * @return the value. Null counts as a failure.
     * @throws Exception if the command cannot be decoded. The subscription reports a {@link DecodingException}.
     */
    T decode(byte[] command) throws Exception;

    /**
     * Returns a handler that decodes each command, and throws {@link DecodingException} if it cannot. The subscription
     * then stays at that command.
     *
     * @param onMessage receives the decoded commands.
     */
    default CommandHandler handler(final Consumer<Message<T>> onMessage)
    {
        return handler(onMessage, failure ->
        {
            throw failure;
        });
    }

    /**
     * Returns a handler that decodes each command, and lets the application decide about those that it cannot decode.
     *
     * @param onMessage receives the decoded commands.
     * @param onFailure receives the failures, in order with the messages. If it returns, the subscription continues
     *                  with the next command. If it throws, the subscription stays at the failed command.
     */
    default CommandHandler handler(final Consumer<Message<T>> onMessage, final Consumer<DecodingException> onFailure)
    {
        Objects.requireNonNull(onMessage, "onMessage");
        Objects.requireNonNull(onFailure, "onFailure");
        return (sequence, timeNs, sessionId, buffer, offset, length) ->
        {
            final Message<T> message;
            try
            {
                message = Message.decode(this, sequence, timeNs, sessionId, buffer, offset, length);
            }
            catch (final DecodingException ex)
            {
                onFailure.accept(ex);
                return;
            }
            onMessage.accept(message);
        };
    }

    /** Returns the codec that passes bytes through unchanged. */
    static Codec<byte[]> bytes()
    {
        return of(value -> value, command -> command);
    }

    /**
     * Returns the codec for strings in UTF-8. It never substitutes characters: malformed UTF-8 cannot be decoded, and a
     * string with an unpaired surrogate cannot be encoded.
     */
    static Codec<String> utf8()
    {
        return of(Codec::encodeUtf8, Codec::decodeUtf8);
    }

    /**
     * Returns a codec that consists of two functions.
     *
     * @param encoder implements {@link #encode}.
     * @param decoder implements {@link #decode}.
     * @param <T>     the type of the values.
     */
    static <T> Codec<T> of(final Conversion<T, byte[]> encoder, final Conversion<byte[], T> decoder)
    {
        Objects.requireNonNull(encoder, "encoder");
        Objects.requireNonNull(decoder, "decoder");
        return new Codec<>()
        {
            @Override
            public byte[] encode(final T value) throws Exception
            {
                return encoder.apply(value);
            }

            @Override
            public T decode(final byte[] command) throws Exception
            {
                return decoder.apply(command);
            }
        };
    }

    private static byte[] encodeUtf8(final String value) throws CharacterCodingException
    {
        final ByteBuffer encoded = StandardCharsets.UTF_8.newEncoder().encode(CharBuffer.wrap(value.toCharArray()));
        final byte[] command = new byte[encoded.remaining()];
        encoded.get(command);
        return command;
    }

    private static String decodeUtf8(final byte[] command) throws CharacterCodingException
    {
        return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(command)).toString();
    }

    /**
     * A function that may throw a checked exception.
     *
     * @param <A> the type of the argument.
     * @param <B> the type of the result.
     */
    @FunctionalInterface
    interface Conversion<A, B>
    {
        /**
         * Converts the argument.
         *
         * @throws Exception if the argument cannot be converted.
         */
        B apply(A argument) throws Exception;
    }
}
