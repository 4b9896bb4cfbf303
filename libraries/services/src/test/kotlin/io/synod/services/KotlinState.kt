// SPDX-License-Identifier: Apache-2.0
package io.synod.services

/** A service whose state has what Kotlin programs usually have. */
class KotlinState(context: ServiceContext) : Shown {
    interface Balance {
        fun deposit(amount: Long)
        fun total(): Long
    }

    class PlainBalance : Balance {
        private var sum = 0L
        override fun deposit(amount: Long) { sum += amount }
        override fun total() = sum
    }

    class Account(val owner: String) : Balance by PlainBalance()

    class Wallet : Balance by PlainBalance()

    class Tags(private val names: MutableList<String> = mutableListOf()) : List<String> by names {
        fun tag(name: String) { names += name }
    }

    @JvmInline
    value class OrderId(val number: Long)

    data class Order(val id: OrderId, val tags: List<String>, val note: String?, val limit: Int?)

    sealed interface Status
    data object Open : Status
    object Closed : Status
    data class Held(val reason: String) : Status

    sealed class Side(val sign: Int) {
        object Buy : Side(1)
        object Sell : Side(-1)
    }

    class Clock(private val context: ServiceContext) {
        var last = 0L
        fun tick() { last = context.now().epochSecond }
    }

    private val accounts = sortedMapOf<String, Account>()
    private val orders = mutableMapOf<OrderId, Order>()
    private val byPrice = sortedMapOf<Int, MutableList<Order>>(compareByDescending { it })
    private val queue = ArrayDeque<Pair<String, Triple<Int, Status, Side>>>()
    private val lists = mutableListOf<List<Int>>()
    private val sets = mutableListOf<Set<Int>>()
    private val maps = mutableListOf<Map<Int, String>>()
    private val tags = Tags()
    private val clock = Clock(context)
    private var latest: Map<String, Int> = mapOf()
    private var history = emptyList<Int>()
    private var range = 1..0
    private var count = 0u
    private lateinit var first: Order

    override fun add(number: Int) {
        accounts.getOrPut("a${number % 2}") { Account("a$number") }.deposit(number.toLong())
        val order = Order(OrderId(number.toLong()), listOf("new", "red").take(number % 3), null, number)
        orders[order.id] = order
        byPrice.getOrPut(number % 4) { mutableListOf() } += order
        val status = listOf(Open, Closed, Held("why"))[number % 3]
        queue.addFirst("q" to Triple(number, status, if (number % 2 == 0) Side.Buy else Side.Sell))
        lists += listOf(listOf(), listOf(number), listOf(1, number), buildList { add(number) }, buildList { })
        sets += listOf(setOf(), setOf(number), setOf(9, number), buildSet { add(9); add(number) })
        maps += listOf(mapOf(), mapOf(1 to "a"), mapOf(9 to "a", number to "b"), buildMap { put(number, "c") })
        tags.tag("t$number")
        clock.tick()
        latest = latest + ("n$number" to number)
        history = history + number
        range = 1..number
        count++
        if (!::first.isInitialized) first = order
    }

    override fun show(): String {
        val statuses = queue.map { (_, item) ->
            listOf(item.first, item.second === Open, item.second === Closed, item.third === Side.Buy, item.third.sign)
        }
        return listOf(accounts.values.map { it.owner + it.total() }, orders, byPrice, statuses, lists, sets, maps,
            tags.toList(), clock.last, latest, history, range, count, first).toString()
    }
}

/** A state that commands change, and that a query shows in full. */
interface Shown {
    @Command
    fun add(number: Int)

    @Query
    fun show(): String
}
