package com.example.shop

import org.apache.pekko.actor.typed.scaladsl.Behaviors
import org.apache.pekko.actor.typed.{ActorRef, Behavior}

/** A typed actor that knows nothing of Swell. */
object Tax {
  sealed trait Command
  final case class Add(items: List[Item], replyTo: ActorRef[Long]) extends Command
  final case class Audit(note: String) extends Command

  final case class Item(cents: Long, discount: Option[Long] = None)

  def apply(): Behavior[Command] = Behaviors.receiveMessage {
    case Add(items, replyTo) =>
      replyTo ! items.map(item => item.cents - item.discount.getOrElse(0L)).sum * 120 / 100
      Behaviors.same
    case Audit(note) =>
      println(s"audited: $note")
      Behaviors.same
  }
}
