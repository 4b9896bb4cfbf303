// SPDX-License-Identifier: Apache-2.0
package io.synod.linearizability;

/** A number that can be read, written, and replaced if it is as expected. */
final class Register implements SequentialModel<Integer, Register.Request, Integer>
{
    @Override
    public Integer initialState()
    {
        return 0;
    }

    @Override
    public Integer output(final Integer value, final Request request)
    {
        return switch (request.kind())
        {
            case READ -> value;
            case WRITE -> null;
            case REPLACE -> value == request.expected() ? 1 : 0;
        };
    }

    @Override
    public Integer next(final Integer value, final Request request)
    {
        final boolean isWritten = request.kind() == Kind.WRITE ||
            request.kind() == Kind.REPLACE && value == request.expected();
        return isWritten ? (Integer)request.value() : value;
    }

    static Request read()
    {
        return new Request(Kind.READ, 0, 0);
    }

    static Request write(final int value)
    {
        return new Request(Kind.WRITE, 0, value);
    }

    static Request replace(final int expected, final int value)
    {
        return new Request(Kind.REPLACE, expected, value);
    }

    enum Kind
    {
        READ, WRITE, REPLACE
    }

    record Request(Kind kind, int expected, int value)
    {
        @Override
        public String toString()
        {
            return switch (kind)
            {
                case READ -> "read";
                case WRITE -> "write " + value;
                case REPLACE -> "replace " + expected + " by " + value;
            };
        }
    }
}
