// SPDX-License-Identifier: Apache-2.0
package io.synod.services

/** A service whose calls have what Kotlin programs usually have. */
@Emits(KotlinCalls.Status::class)
interface KotlinCalls : KotlinRepo<KotlinCalls.Order> {
    @JvmInline
    value class OrderId(val number: Long)

    data class Order(val id: OrderId, val price: Long, val note: String?, val tags: List<String> = listOf("new")) {
        init { require(price > 0) { "the price must be positive" } }
    }

    data class Page<T>(val items: List<T>, val gaps: List<Int?>, val next: String)

    sealed interface Status
    data object Open : Status
    data class Held(val reason: String) : Status

    sealed class Side(val sign: Int) {
        object Buy : Side(1)
        object Sell : Side(-1)
    }

    class Rejected(val order: Order) : Exception("order ${order.id.number} is rejected")

    @Query fun pair(pair: Pair<String, Triple<Int, Side, Long?>>): Pair<String, Triple<Int, Side, Long?>>
    @Query fun page(page: Page<Order>): Page<Order>
    @Query fun nullable(name: String?, limit: Int? = 7): String?
    @Query fun maps(maps: List<Map<String, Set<Int>>>): List<Map<String, Set<Int>>>
    @Query fun next(id: OrderId): OrderId
    @Command fun mark(status: Status): Status
    @Command @Throws(Rejected::class) fun reject(order: Order)

    class State(private val context: ServiceContext) : KotlinCalls {
        override fun save(item: Order) = item
        override fun pair(pair: Pair<String, Triple<Int, Side, Long?>>) = pair
        override fun page(page: Page<Order>) = page
        override fun nullable(name: String?, limit: Int?) = name?.plus(limit)
        override fun maps(maps: List<Map<String, Set<Int>>>) = maps
        override fun next(id: OrderId) = OrderId(id.number + 1)
        override fun mark(status: Status) = status.also(context::broadcast)
        override fun reject(order: Order) = throw Rejected(order)
    }

    companion object {
        /** Makes calls, and returns what each should give and what it gave. */
        @JvmStatic
        fun outcomes(calls: KotlinCalls): List<Pair<Any?, Any?>> {
            val order = Order(OrderId(1), 5, null, emptyList())
            val pair = "a" to Triple<Int, Side, Long?>(1, Side.Sell, null)
            val page = Page(listOf(order), listOf(null, 1), "b")
            val maps = listOf(emptyMap(), mapOf("a" to emptySet()), mapOf("b" to setOf(2, 1), "a" to setOf(3)),
                buildMap { put("z", buildSet { add(9); add(8) }); put("y", setOf(7)) })
            val rejected = runCatching { calls.reject(order) }.exceptionOrNull() as Rejected
            return listOf(order to calls.save(order), pair to calls.pair(pair), page to calls.page(page),
                null to calls.nullable(null), "a7" to calls.nullable("a"), "anull" to calls.nullable("a", null),
                "$maps" to "${calls.maps(maps)}", OrderId(2) to calls.next(OrderId(1)),
                true to (calls.mark(Open) === Open), Held("x") to calls.mark(Held("x")),
                order to rejected.order, "order 1 is rejected" to rejected.message)
        }
    }
}

interface KotlinRepo<T> {
    @Command fun save(item: T): T
}
