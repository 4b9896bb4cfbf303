// SPDX-License-Identifier: Apache-2.0
package shop;

import io.synod.node.SynodClient;
import io.synod.processes.ProcessCluster;
import io.synod.services.Service;

/** Runs the service of docs/operating/jvm.md in another process, which must find the classes of the module path. */
public final class ShopInProcess
{
    private ShopInProcess()
    {
    }

    public static void main(final String[] args)
    {
        try (ProcessCluster cluster =
            ProcessCluster.of(() -> Service.of(Shop.Cart.class, Shop.CartState::new)).members(1).start();
            SynodClient client = cluster.newClient())
        {
            System.out.println("items: " + Service.client(Shop.Cart.class, client).addOne("pear"));
        }
    }
}
