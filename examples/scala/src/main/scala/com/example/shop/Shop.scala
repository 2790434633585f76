package com.example.shop

import io.swell.Swell
import org.apache.pekko.actor.Props
import org.apache.pekko.actor.typed.scaladsl.Behaviors
import org.apache.pekko.actor.typed.scaladsl.adapter.*
import org.apache.pekko.actor.typed.{ActorSystem, Behavior}

/** A node of the shop. It prints one invoice, for which it needs a replica of each actor. */
object Shop:

  def apply(): Behavior[Long | String] = Behaviors.setup { context =>
    val swell = Swell
      .node(context.system)
      .actor("tax", classOf[Tax.Command], () => Tax())
      .actor("printer", classOf[Printer.Print], Props(Printer()))
      .start()

    val tax = context.spawn(swell.router("tax", classOf[Tax.Command]), "tax")
    val printer = context.spawn(swell.router("printer", classOf[Printer.Print]), "printer").toClassic

    tax ! Tax.Add(List(Tax.Item(700), Tax.Item(400, discount = Some(100))), context.self)
    Behaviors.receiveMessage {
      case cents: Long =>
        printer.tell(Printer.Print(cents), context.self.toClassic)
        Behaviors.same
      case invoice: String =>
        println(invoice)
        tax ! Tax.Audit(invoice)
        Behaviors.same
    }
  }

  def main(args: Array[String]): Unit = ActorSystem(Shop(), "shop")
