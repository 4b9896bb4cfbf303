// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.trace;

/**
 * A record of a member's journal, as its line describes it. An accept or fill stores {@code held}. For an accept, the
 * stream starts at {@code from}, and {@code recoveryEnd} is the last recovered slot.
 */
record TraceRecord(Type type, long ballot, long slot, Held held, long from, long recoveryEnd)
{
    /** What a record does to the state of the acceptor. */
    enum Type
    {
        CAMPAIGN,
        PROMISE,
        ACCEPT,
        FILL,
        MARK
    }

    static TraceRecord of(final TraceLine line)
    {
        return switch (line.action())
        {
            case "Campaign" -> new TraceRecord(Type.CAMPAIGN, line.ballot(), 0, null, 0, 0);
            case "Promise" -> new TraceRecord(Type.PROMISE, line.ballot(), 0, null, 0, 0);
            case "Mark" -> new TraceRecord(Type.MARK, 0, line.slot(), null, 0, 0);
            case "Fill" -> new TraceRecord(Type.FILL, line.ballot(), line.slot(), heldIn(line), 0, 0);
            default -> new TraceRecord(
                Type.ACCEPT, line.ballot(), line.slot(), heldIn(line), line.get("from"), line.get("fence"));
        };
    }

    private static Held heldIn(final TraceLine line)
    {
        return new Held(line.ballot(), line.get("origin"), line.get("value"));
    }
}
