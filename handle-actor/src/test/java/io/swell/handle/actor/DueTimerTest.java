package io.swell.handle.actor;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.ManualTime;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import io.swell.shared.protocol.HandleCommand;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class DueTimerTest {

    /** Sets the timer to this time, then answers. */
    private record Due(long atMillis, ActorRef<String> asked) implements HandleCommand.Local {}

    private record Cancel(ActorRef<String> done) implements HandleCommand.Local {}

    private final ActorTestKit kit = ActorTestKit.create(ManualTime.config());
    private final ManualTime time = ManualTime.get(kit.system());
    private final TestProbe<String> events = kit.createTestProbe();
    private final ActorRef<HandleCommand> owner = kit.spawn(owner());

    @AfterEach
    void close() {
        kit.shutdownTestKit();
    }

    @Test
    void firesOnceAtItsTime() {
        setTo(100);
        time.timePasses(Duration.ofMillis(99));
        events.expectNoMessage(Duration.ZERO);
        time.timePasses(Duration.ofMillis(1));
        events.expectMessage("fired for 100");
        time.timePasses(Duration.ofDays(2));
        events.expectNoMessage(Duration.ZERO);
    }

    @Test
    void anEarlierTimeReplacesTheTimer() {
        setTo(100);
        setTo(40);
        time.timePasses(Duration.ofMillis(40));
        events.expectMessage("fired for 40");
        time.timePasses(Duration.ofMillis(60));
        events.expectNoMessage(Duration.ZERO);
    }

    @Test
    void aLaterTimeKeepsTheTimer() {
        setTo(40);
        setTo(100);
        time.timePasses(Duration.ofMillis(40));
        events.expectMessage("fired for 40");
    }

    @Test
    void aTimeFarAwayIsCheckedOnceADay() {
        setTo(Duration.ofDays(9_999).toMillis());
        time.timePasses(Duration.ofDays(1));
        events.expectMessage("fired for " + Duration.ofDays(1).toMillis());
    }

    @Test
    void aCancelledTimerDoesNotFire() {
        setTo(40);
        owner.tell(new Cancel(events.getRef()));
        events.expectMessage("cancelled");
        time.timePasses(Duration.ofMillis(40));
        events.expectNoMessage(Duration.ZERO);
    }

    @Test
    void theMessageOfAReplacedTimerIsIgnored() {
        setTo(100);
        owner.tell(new DueTimer.Due(Duration.ofMillis(40).toNanos()));
        events.expectMessage("stale");
        time.timePasses(Duration.ofMillis(100));
        events.expectMessage("fired for 100");
    }

    private void setTo(long atMillis) {
        owner.tell(new Due(atMillis, events.getRef()));
        events.expectMessage("asked");
    }

    /** An actor whose clock stands at 0: only the timer's times matter. */
    private Behavior<HandleCommand> owner() {
        return Behaviors.setup(context -> {
            DueTimer timer = new DueTimer(context);
            return Behaviors.receive(HandleCommand.class)
                    .onMessage(Due.class, due -> {
                        timer.fireBy(Duration.ofMillis(due.atMillis()).toNanos(), 0);
                        due.asked().tell("asked");
                        return Behaviors.same();
                    })
                    .onMessage(Cancel.class, cancel -> {
                        timer.cancel();
                        cancel.done().tell("cancelled");
                        return Behaviors.same();
                    })
                    .onMessage(DueTimer.Due.class, due -> {
                        long millis = Duration.ofNanos(due.atNanos()).toMillis();
                        events.getRef().tell(timer.fired(due) ? "fired for " + millis : "stale");
                        return Behaviors.same();
                    })
                    .build();
        });
    }
}
