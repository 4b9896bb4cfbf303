// SPDX-License-Identifier: Apache-2.0
package io.synod.linearizability;

import java.util.Random;

/** A machine of a few states that does what chance has laid down. */
final class DrawnMachine implements SequentialModel<Integer, Integer, Integer>
{
    static final int INPUTS = 5;
    static final int OUTPUTS = 2;
    private static final int STATES = 4;

    private final int[][] nexts = new int[STATES][INPUTS];
    private final int[][] outputs = new int[STATES][INPUTS];

    DrawnMachine(final Random random)
    {
        for (int input = 0; input < INPUTS; input++)
        {
            final int kind = random.nextInt(4);
            final int constant = random.nextInt(STATES);
            final boolean isSilent = random.nextBoolean();
            for (int state = 0; state < STATES; state++)
            {
                nexts[state][input] = switch (kind)
                {
                    case 0 -> state;
                    case 1 -> constant;
                    case 2 -> random.nextBoolean() ? state : random.nextInt(STATES);
                    default -> random.nextInt(STATES);
                };
                outputs[state][input] = isSilent ? 0 : random.nextInt(OUTPUTS);
            }
        }
    }

    @Override
    public Integer initialState()
    {
        return 0;
    }

    @Override
    public Integer output(final Integer state, final Integer input)
    {
        return outputs[state][input];
    }

    @Override
    public Integer next(final Integer state, final Integer input)
    {
        return nexts[state][input];
    }
}
