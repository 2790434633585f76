package com.example.shop

import org.apache.pekko.actor.Actor

/** A classic actor that knows nothing of Swell. */
class Printer extends Actor {
  def receive: Receive = { case Printer.Print(cents) => sender() ! s"invoice: $cents cents" }
}

object Printer {
  final case class Print(cents: Long)
}
