package samples

open class Titled(val title: String)

class KotlinTicket(val tries: Int = 3, title: String, val tags: List<String>, val seen: Set<Int>? = null, val label: String = "$title!") :
    Titled(title) {
    val shout = title.uppercase()

    override fun toString() = "$shout $tries $tags $seen $label"
}

data class StrictTicket(val title: String, val owner: String)
