package io.swell.spring;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.CoordinatedShutdown;
import io.swell.Swell;
import io.swell.testsupport.ForkedJvm;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.DisposableBean;

class ExitIT {

    /** Has taken the actor system, so its node cannot rejoin with another one. */
    static final class Removed implements DisposableBean {
        public static void main(String[] arguments) {
            Swell swell = Applications.small(Removed.class)
                    .registerShutdownHook(true)
                    .run("--akka.coordinated-shutdown.exit-jvm=on")
                    .getBean(Swell.class);
            CoordinatedShutdown.get(swell.system()).runAll(CoordinatedShutdown.clusterDowningReason());
        }

        @Override
        public void destroy() {
            System.out.println("the beans are closed");
        }
    }

    @Test
    void anApplicationWhoseNodeMustExitClosesItsBeansAndExits() {
        try (ForkedJvm application = ForkedJvm.of(Removed.class).start("removed")) {
            assertThat(application.awaitExit(Applications.PATIENCE))
                    .as(application::tail)
                    .isEqualTo(255);
            application.awaitLine("the beans are closed", Applications.PATIENCE);
        }
    }
}
