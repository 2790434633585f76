package com.example.shop

import io.swell.Swell
import org.apache.pekko.actor.Props
import org.apache.pekko.actor.typed.scaladsl.Behaviors
import org.apache.pekko.actor.typed.scaladsl.adapter._
import org.apache.pekko.actor.typed.{ActorSystem, Behavior}
import scala.concurrent.duration._

/** A node of the shop. It prints an invoice each second, for which it needs a replica of each actor. */
object Shop {

  def apply(): Behavior[Any] = Behaviors.setup { context =>
    val swell = Swell
      .node(context.system)
      .actor("tax", classOf[Tax.Command], () => Tax())
      .actor("printer", classOf[Printer.Print], Props(new Printer))
      .start()

    val tax = context.spawn(swell.router("tax", classOf[Tax.Command]), "tax")
    val printer = context.spawn(swell.router("printer", classOf[Printer.Print]), "printer").toClassic

    val order = Tax.Add(List(Tax.Item(700), Tax.Item(400, discount = Some(100))), context.self)
    context.system.scheduler.scheduleWithFixedDelay(0.seconds, 1.second)(() => tax ! order)(context.executionContext)
    Behaviors.receiveMessagePartial {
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
}
