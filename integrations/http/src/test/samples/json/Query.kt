package samples

import jakarta.validation.constraints.Max

data class Query(val text: String, @field:Max(100) val limit: Int = 10, val tags: List<String> = listOf("all"), val note: String? = null) {
    init {
        require(limit > 0) { "limit must be positive" }
    }

    val words: Int get() = text.split(" ").size
}
