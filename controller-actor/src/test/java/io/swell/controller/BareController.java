package io.swell.controller;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.ActorRefResolver;
import com.typesafe.config.ConfigFactory;
import io.swell.controller.cycle.cluster.ControllerState;
import io.swell.controller.fleet.DeployedSpecs;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.protocol.Term;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/** The state of a new controller without deployments, built without its actor. */
public final class BareController {

    public static final Term TERM = new Term(3, 1);

    private BareController() {}

    public static ControllerState state(ActorTestKit kit) {
        return ControllerState.of(
                TERM,
                new DeployedSpecs(List.of(), List.of(), Map.of()),
                SwellSettings.fromConfig(ConfigFactory.load()),
                ActorRefResolver.get(kit.system()),
                () -> 0,
                0,
                0,
                new SplittableRandom(1));
    }
}
