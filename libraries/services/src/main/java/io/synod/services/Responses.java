// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import com.fasterxml.jackson.core.io.SerializedString;

/**
 * The names in a response, which is <code>{"sequence":7,"result":70}</code>, without a result for a void method, or
 * <code>{"sequence":7,"error":"Overdrawn","message":"ann has 20"}</code>.
 */
final class Responses
{
    static final SerializedString SEQUENCE = new SerializedString("sequence");
    static final SerializedString RESULT = new SerializedString("result");
    static final String ERROR = "error";
    static final String MESSAGE = "message";
    static final String FIELDS = "fields";

    private Responses()
    {
    }
}
