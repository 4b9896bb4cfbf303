// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.harness;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.StringJoiner;

/** The measured values of one case of {@code synod bench network}. Each value may have a target to meet. */
public final class Figures
{
    private final StringJoiner text = new StringJoiner("; ");
    private boolean hasMissed;

    /** Adds a figure without a target. The label has {@code %s} in place of the value. */
    public Figures add(final String label, final double value)
    {
        text.add(label.replace("%s", format(value)));
        return this;
    }

    /** Adds a figure that should not exceed the target. A target of NaN means that there is none. */
    public Figures atMost(final String label, final double value, final double target)
    {
        return judge(label, value, "<= ", target, value <= target);
    }

    /** Adds a figure that should not fall below the target. A target of NaN means that there is none. */
    public Figures atLeast(final String label, final double value, final double target)
    {
        return judge(label, value, ">= ", target, value >= target);
    }

    private Figures judge(
        final String label, final double value, final String relation, final double target, final boolean isMet)
    {
        if (Double.isNaN(target))
        {
            return add(label, value);
        }
        hasMissed |= !isMet;
        return add(label + " (" + (isMet ? "" : "MISSED ") + relation + format(target) + ")", value);
    }

    public boolean hasMissed()
    {
        return hasMissed;
    }

    private static String format(final double value)
    {
        if (!Double.isFinite(value))
        {
            return "n/a";
        }
        return value >= 100 ? Long.toString(Math.round(value)) :
            BigDecimal.valueOf(value).round(new MathContext(3)).stripTrailingZeros().toPlainString();
    }

    @Override
    public String toString()
    {
        return text.toString();
    }
}
