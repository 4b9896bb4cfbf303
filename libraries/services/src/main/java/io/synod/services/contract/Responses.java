// SPDX-License-Identifier: Apache-2.0
package io.synod.services.contract;

import com.fasterxml.jackson.core.io.SerializedString;

/**
 * The names in a response, which is <code>{"sequence":7,"result":70}</code>, without a result for a void method, or
 * <code>{"sequence":7,"error":"Overdrawn","message":"ann has 20"}</code>.
 */
public final class Responses
{
    public static final SerializedString SEQUENCE = new SerializedString("sequence");
    public static final SerializedString RESULT = new SerializedString("result");
    public static final String ERROR = "error";
    public static final String MESSAGE = "message";
    public static final String FIELDS = "fields";

    private Responses()
    {
    }
}
