// SPDX-License-Identifier: Apache-2.0
package io.synod.services.calls;

import java.io.IOException;
import java.lang.reflect.Array;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.DateTimeException;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;

import io.synod.services.json.Scalars;

/** Numbers, strings and times. No value is converted from another JSON type, or rounded to fit an integer. */
final class ValueCodec extends Codec
{
    private static final Pattern ID = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");
    private static final Set<String> NOT_FINITE = Set.of("NaN", "Infinity", "-Infinity");

    private enum Kind
    {
        BOOLEAN, BYTE, SHORT, INTEGER, LONG, FLOAT, DOUBLE, CHARACTER, STRING, BIGINTEGER, BIGDECIMAL, UUID, TEXT
    }

    private final Class<?> type;
    private final Kind kind;
    private final Object absent;
    private final boolean isStrict;

    ValueCodec(final Class<?> type, final boolean isStrict)
    {
        super(type.getSimpleName());
        this.type = type;
        this.isStrict = isStrict;
        absent = type.isPrimitive() ? Array.get(Array.newInstance(type, 1), 0) : null;
        kind = Scalars.textTypes().contains(type) ? Kind.TEXT :
            Kind.valueOf((absent == null ? type : absent.getClass()).getSimpleName().toUpperCase(Locale.ROOT));
    }

    @Override
    Object absent()
    {
        return absent;
    }

    @Override
    void writeValue(final Object value, final JsonGenerator out) throws IOException
    {
        switch (kind)
        {
            case BOOLEAN -> out.writeBoolean((Boolean)value);
            case BYTE, SHORT, INTEGER, LONG -> out.writeNumber(((Number)value).longValue());
            case FLOAT -> out.writeNumber((float)value);
            case DOUBLE -> out.writeNumber((double)value);
            case BIGINTEGER -> out.writeNumber((BigInteger)value);
            case BIGDECIMAL -> out.writeNumber((BigDecimal)value);
            default -> out.writeString(value.toString());
        }
    }

    @Override
    Object readValue(final JsonParser in) throws IOException
    {
        final JsonToken token = in.currentToken();
        if (kind == Kind.STRING && (token.isNumeric() || token.isBoolean()))
        {
            throw new CodecException("expected String: put the value in double quotes");
        }
        require(switch (kind)
        {
            case BOOLEAN -> token.isBoolean();
            case BYTE, SHORT, INTEGER, LONG, BIGINTEGER -> token == JsonToken.VALUE_NUMBER_INT;
            case FLOAT, DOUBLE -> token.isNumeric() || NOT_FINITE.contains(in.getText());
            case BIGDECIMAL -> token.isNumeric();
            default -> token == JsonToken.VALUE_STRING;
        });
        return parse(in.getText());
    }

    /** Also reads the keys of maps. The JDK parses, because versions of Jackson differ in what they tolerate. */
    Object parse(final String text) throws CodecException
    {
        require(kind != Kind.CHARACTER || text.length() == 1);
        // Which other characters are digits depends on the JDK.
        require(kind == Kind.STRING || kind == Kind.CHARACTER || isAscii(text));
        require(kind != Kind.UUID || ID.matcher(text).matches());
        try
        {
            return switch (kind)
            {
                case BOOLEAN -> Boolean.valueOf(text);
                case BYTE -> Byte.valueOf(text);
                case SHORT -> Short.valueOf(text);
                case INTEGER -> Integer.valueOf(text);
                case LONG -> Long.valueOf(text);
                case FLOAT -> Float.valueOf(text);
                case DOUBLE -> Double.valueOf(text);
                case CHARACTER -> Character.valueOf(text.charAt(0));
                case STRING -> text;
                case BIGINTEGER -> new BigInteger(text);
                case BIGDECIMAL -> limited(new BigDecimal(text));
                case UUID -> UUID.fromString(text);
                case TEXT -> Scalars.parse(type, text);
            };
        }
        catch (final DateTimeException | IllegalArgumentException | ArithmeticException ex)
        {
            throw mismatch();
        }
    }

    private static boolean isAscii(final String text)
    {
        for (int i = 0; i < text.length(); i++)
        {
            if (text.charAt(i) > Byte.MAX_VALUE)
            {
                return false;
            }
        }
        return true;
    }

    private BigDecimal limited(final BigDecimal value) throws CodecException
    {
        if (isStrict && !Scalars.hasUsualScale(value))
        {
            throw new CodecException("the exponent is too large");
        }
        return value;
    }
}
