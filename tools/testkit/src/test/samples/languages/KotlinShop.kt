package samples

import io.swell.NodeBuilder
import io.swell.Swell
import io.swell.testkit.SampleService
import java.time.LocalDate
import org.assertj.core.api.Assertions.assertThat
import org.assertj.core.api.Assertions.assertThatThrownBy

sealed class Plan(val cents: Int) {
    object Free : Plan(0)

    data class Paid(val months: Int) : Plan(months * 500)
}

sealed interface Status {
    data object Open : Status

    data class Closed(val on: LocalDate) : Status
}

@JvmInline value class Sku(val text: String)

data class Line(val sku: Sku, val count: Int = 1, val note: String? = "none")

data class Basket(
    val lines: List<Line> = emptyList(),
    val tags: Set<String> = emptySet(),
    val prices: Map<Sku, Long> = emptyMap(),
    val plan: Plan = Plan.Free,
    val status: Status = Status.Open,
    val sizes: Pair<Int, IntRange> = 1 to 2..3,
    val more: Any? = null,
) {
    var visits = 0
        set(value) {
            field = value + 1
        }

    @delegate:Transient val total by lazy { lines.sumOf { it.count } }
}

class Refused(val line: Line) : Exception("no ${line.sku.text}")

interface Baskets {
    fun echo(basket: Basket): Basket

    fun byLength(words: List<String>): Set<String>

    @Throws(Refused::class) fun buy(line: Line)
}

class KotlinShop : SampleService, Baskets {
    override fun echo(basket: Basket) = basket

    override fun byLength(words: List<String>) = words.toSortedSet(compareBy { it.length })

    override fun buy(line: Line) = throw Refused(line)

    override fun register(node: NodeBuilder) {
        node.service("kotlin", Baskets::class.java) { this }
    }

    override fun assertAnswers(caller: Swell) {
        val shop = caller.client("kotlin", Baskets::class.java)
        val tea = Line(Sku("tea"), 2, null)
        val full =
            Basket(
                buildList { add(tea) },
                setOf("z", "a", "m"),
                mapOf(Sku("z") to 1L, Sku("a") to 2L),
                Plan.Paid(3),
                Status.Closed(LocalDate.of(2027, 1, 2)),
                more = listOf(emptyList<Int>(), listOf(1L), mapOf(1 to setOf('c')), buildMap { put("k", 1.5f) }),
            )
        full.visits = 1

        val arrived = shop.echo(full)
        val empty = shop.echo(Basket())

        assertThat(arrived).isEqualTo(full).isNotSameAs(full).hasToString(full.toString())
        assertThat(listOf(arrived.visits, arrived.total, arrived.plan.cents)).containsExactly(2, 2, 1500)
        assertThat(empty).isEqualTo(Basket())
        assertThat(empty.plan).isSameAs(Plan.Free)
        assertThat(empty.status).isSameAs(Status.Open)
        assertThatThrownBy { shop.byLength(listOf("a")) }.hasMessageContaining("Baskets.byLength: result.comparator")
        assertThatThrownBy { shop.buy(tea) }
            .hasMessage("no tea")
            .isInstanceOfSatisfying(Refused::class.java) { assertThat(it.line).isEqualTo(tea) }
    }
}
