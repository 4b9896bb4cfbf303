// SPDX-License-Identifier: Apache-2.0
package book

import io.synod.node.SynodNode
import io.synod.services.Service
import java.nio.file.Path
import java.time.Duration

/** Takes a snapshot of the manual's order book after a trade has removed the first order of a price level. */
fun main(args: Array<String>) {
    fun start() = SynodNode.builder(0, args[0], Path.of("shop-data")).stateMachine(service(Path.of("old-jars"))).start()

    start().use { node ->
        val book = Service.client(Book::class.java, node)
        book.place(Order(1, Side.BUY, 100, 10))
        book.place(Order(2, Side.BUY, 100, 10))
        book.place(Order(3, Side.SELL, 100, 14))
        println("snapshot: ${node.admin().takeSnapshot(0, Duration.ofSeconds(60)).orElseThrow().length() > 0}")
    }
    start().use { node -> println("open: ${Service.client(Book::class.java, node).open(2)}") }
}
