package samples

import java.time.{Instant, LocalDate, LocalDateTime}
import scala.collection.immutable._
import scala.collection.mutable
import scala.concurrent.duration._

sealed trait Event
case object Opened extends Event
case class Moved(to: (Int, Int)) extends Event
object Event {
  sealed abstract class Ended extends Event
  final case class Closed(why: Option[String]) extends Ended
}

sealed trait Tree[+A]
case object Leaf extends Tree[Nothing]
case class Branch[A](value: A, next: Tree[A]) extends Tree[A]

case class Sku(text: String) extends AnyVal
case class Line(sku: Sku, count: Long) {
  @transient lazy val label: String = sku.text + count
}

case class Basket(prices: List[Long]) {
  lazy val total: Long = prices.sum
  @transient lazy val dearest: Long = prices.max
  @transient var coupon: String = ""
}

class LazyValues {
  val line: Line = { val it = Line(Sku("a"), 2); require(it.label.nonEmpty); it }
  val basket: Basket = { val it = Basket(List(1L, 2L)); require(it.total > it.dearest); it }
}

class TransientValues {
  val basket: Basket = { val it = Basket(List(1L)); it.coupon = "SPRING"; it }
}

object Day extends Enumeration {
  val Mon = Value
  val Tue = Value(7, "Tuesday")
}
object Coin extends Enumeration {
  case class Kind(cents: Int) extends super.Val
  val Dime = Kind(10)
}
object Twins extends Enumeration {
  val First, Second = Value("twin")
}
class AmbiguousName {
  val twins: List[Twins.Value] = List(Twins.First, Twins.Second)
}
/** Its name is as long as that of `Day`. */
object Job {
  System.setProperty("samples.Job", "initialized")
}
case class Shift(day: Day.Value)

case class Tag(text: String)
case class Post(tags: List[Tag], private val due: Option[Tree[Long]])

/** Each field is a declared type with a value of it. */
class Whole {
  val some: Option[Line] = Some(Line(Sku("tea"), 2))
  val none: Option[Line] = None
  val nested: Option[Option[String]] = Some(Some(null))
  val longInOption: Option[Long] = Some(1L)
  val either: List[Either[String, Event]] = List(Left("no"), Right(Opened))
  val events: Seq[Event] = Vector(Opened, Moved((1, 2)), Event.Closed(None))
  val tree: Tree[Instant] = Branch(Instant.EPOCH, Leaf)
  val pair: (Long, Double) = (1L, 2.0)
  val triple: (String, Long, Char) = ("a", 1L, 'c')
  val single: Tuple1[Int] = Tuple1(1)
  val skus: Set[Sku] = Set(Sku("b"), Sku("a"))
  val byNumber: Map[Long, String] = Map(2L -> "b", 1L -> "a")
  val many: Map[(Int, Int), Int] = (1 to 40).map(i => (i, -i) -> i).toMap
  val newestFirst: SortedMap[LocalDate, Int] = SortedMap(LocalDate.EPOCH -> 1, LocalDate.MAX -> 2)(Ordering[LocalDate].reverse)
  val byPair: Set[(Int, Option[String])] = SortedSet((2, None), (1, Option("a")))
  val fractions: SortedSet[Double] = SortedSet(2.5, 1.5)
  val nonEmpty: ::[String] = ::("a", Nil)
  val long: List[Int] = List.range(0, 5000)
  val immutables: List[Any] = List(
    Nil, 1 to 9 by 2, 0 until 3, Queue(1, 2), Queue.empty, ListSet(3, 1), ListMap(2 -> 1, 1 -> 2), VectorMap(2 -> 1),
    TreeSeqMap(2 -> 1), BitSet(70, 1), IntMap(1 -> 2), LongMap(1L -> 2), HashSet(1), ArraySeq("a"))
  val mutables: List[Any] = List(
    mutable.ArrayBuffer(1), mutable.ListBuffer(1), mutable.Queue(1, 2), mutable.Stack(1, 2), mutable.ArrayDeque(1),
    mutable.Set(1), mutable.Map(1 -> 2), mutable.LinkedHashSet(2, 1), mutable.LinkedHashMap(2 -> 1, 1 -> 2), mutable.BitSet(3),
    mutable.TreeSet(1, 2)(Ordering.Int.reverse), mutable.TreeMap("a" -> 1), mutable.LongMap(1L -> 2), mutable.ArraySeq("a"),
    scala.collection.concurrent.TrieMap(1 -> 2))
  val others: List[Any] = List((), Symbol("s"), BigInt(7).pow(40), BigDecimal("1.50"), 90.minutes, Duration.Inf, scala.util.Success(1))
  val post: Post = Post(List(Tag("new")), Some(Branch(1L, Leaf)))
  val mode: BigDecimal.RoundingMode.Value = BigDecimal.RoundingMode.HALF_UP
}

class Enumerations {
  val byDay: Map[Day.Value, Option[Day.Value]] = Map(Day.Mon -> Some(Day.Tue))
  val days: Day.ValueSet = Day.ValueSet(Day.Tue)
  val allDays: Set[Day.Value] = Day.values
  val noDays: Day.ValueSet = Day.ValueSet.empty
  val byValueOrdering: SortedSet[Day.Value] = SortedSet(Day.Tue, Day.Mon)(Day.ValueOrdering.reverse)
  val sortedDays: SortedSet[Day.Value] = SortedSet(Day.Tue, Day.Mon)
  val coin: Coin.Value = Coin.Dime
  val coinWithCents: Coin.Kind = Coin.Dime
  val shift: Shift = Shift(Day.Tue)
}

/** They arrive with their elements in order, as another class. */
class Views {
  val keys: Set[Int] = VectorMap.from((9 to 1 by -1).map(_ -> 0)).keySet
  val values: scala.collection.Iterable[String] = Map(1 -> "a").values
  val longs: Seq[Long] = 1L to 3L
  val numbers: Seq[Int] = ArraySeq(1, 2)
  val lazily: Seq[Int] = LazyList(1, 2)
  val urgent: mutable.PriorityQueue[Int] = mutable.PriorityQueue(1, 2)(Ordering.Int.reverse)
}

class Refused {
  val byLength: SortedSet[String] = SortedSet("bb", "c")(Ordering.by[String, Int](_.length))
  val withDefault: Map[String, Int] = Map("a" -> 1).withDefaultValue(0)
  val endless: Seq[Int] = LazyList.continually(1)
}

/** The same fields with two types, which no value has both. */
class LocalTimes {
  private def now = LocalDateTime.of(2026, 3, 1, 10, 15)
  val option: Option[LocalDateTime] = Some(now)
  val seq: Seq[LocalDateTime] = List(now)
  val iterable: scala.collection.Iterable[LocalDateTime] = Vector(now)
  val set: Set[LocalDateTime] = SortedSet(now)
  val map: Map[String, LocalDateTime] = HashMap("a" -> now)
  val either: Either[String, LocalDateTime] = Right(now)
  val pair: (String, LocalDateTime) = ("a", now)
  val tuple: (Int, Int, Int) = (1, 2, 3)
}
class Instants {
  val option: Option[Instant] = null
  val seq: Seq[Instant] = null
  val iterable: scala.collection.Iterable[Instant] = null
  val set: Set[Instant] = null
  val map: Map[String, Instant] = null
  val either: Either[String, Instant] = null
  val pair: (String, Instant) = null
  val tuple: (Int, Int, Int, Int) = null
}

case class Ticket(title: String, note: Option[String], tags: List[String], byDay: SortedMap[Int, Int], tries: Int = 3) {
  val shout: String = title.toUpperCase
  override def toString = s"$shout $note $tags $byDay $tries"
}

object Till {
  sealed trait Order
  final case class Pay(cents: Int) extends Order
  final case class Paid(change: Int)
  case object Declined
  object Receipts {
    final case class Printed(number: Int)
  }
}
