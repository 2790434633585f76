package samples

enum Colour(val code: Int):
  case Red extends Colour(1)
  case Green extends Colour(2)

enum Figure:
  case Dot
  case Circle(radius: Double, colour: Colour)

enum Level extends java.lang.Enum[Level]:
  case Low, High

class Enums:
  val colour: Colour = Colour.Green
  val figures: List[Figure] = List(Figure.Dot, Figure.Circle(2, Colour.Red))
  val byColour: Map[Colour, Any] = Map(Colour.Red -> Figure.Dot)
  val level: Level = Level.High
