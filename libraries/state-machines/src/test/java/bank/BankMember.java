// SPDX-License-Identifier: Apache-2.0
package bank;

import java.nio.file.Path;

import io.synod.node.AtExit;
import io.synod.node.SynodNode;

/** Runs a member that hosts the bank. Usage: BankMember ID MEMBERS DIRECTORY. */
public final class BankMember
{
    private BankMember()
    {
    }

    public static void main(final String[] args) throws Exception
    {
        final int id = Integer.parseInt(args[0]);
        try (SynodNode node = SynodNode.builder(id, args[1], Path.of(args[2])).stateMachine(new Bank()).start())
        {
            AtExit.close(node);                                         // also close on SIGTERM and Ctrl-C
            System.out.println("member " + id + " runs until Enter is pressed");
            System.in.read();
        }
    }
}
