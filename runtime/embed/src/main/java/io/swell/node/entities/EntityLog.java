package io.swell.node.entities;

import akka.actor.AbstractActorWithTimers;
import akka.actor.ExtendedActorSystem;
import akka.actor.Props;
import akka.actor.Status;
import akka.actor.typed.ActorSystem;
import akka.cluster.Cluster;
import akka.pattern.Patterns;
import io.swell.controller.ControllerSingleton;
import io.swell.controller.cycle.cluster.ControllerHosts;
import io.swell.shared.text.LogText;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs each of the {@link EntityFindings} on the controller's node, once for as long as it lasts. */
public final class EntityLog extends AbstractActorWithTimers {

    private static final Logger LOG = LoggerFactory.getLogger(EntityLog.class);

    private static final long SHORTEST_PAUSE_MILLIS = 10_000;

    /** So that a large cluster is asked no more questions a second than one of 50 members. */
    private static final long PAUSE_MILLIS_PER_MEMBER = 200;

    /** A program may start its sharding some seconds after it has joined. */
    private static final int SURVEYS_UNTIL_LOGGED = 2;

    private enum Due {
        SURVEY
    }

    private final ActorSystem<?> system;
    private final EntitySurvey survey;

    /** By sentence, how many surveys in a row have had it. */
    private final Map<String, Integer> seen = new HashMap<>();

    private EntityLog(ActorSystem<?> system, EntitySurvey survey) {
        this.system = system;
        this.survey = survey;
        surveyLater();
    }

    /** Starts the actor, if this node may host the controller. */
    public static void start(ActorSystem<?> system, EntitySurvey survey) {
        if (Cluster.get(system).getSelfRoles().contains(ControllerSingleton.ROLE)) {
            ((ExtendedActorSystem) system.classicSystem())
                    .systemActorOf(
                            Props.create(EntityLog.class, () -> new EntityLog(system, survey)), "swell-entity-log");
        }
    }

    @Override
    public Receive createReceive() {
        return receiveBuilder()
                .match(Due.class, due -> onDue())
                .match(EntityFindings.class, this::onFindings)
                .match(Status.Failure.class, failure -> LOG.debug("The survey of entities failed", failure.cause()))
                .build();
    }

    private void onDue() {
        if (ControllerHosts.inOrder(system).indexOf(Cluster.get(system).selfMember()) == 0) {
            Patterns.pipe(survey.findings(), getContext().getDispatcher()).to(getSelf());
        }
        surveyLater();
    }

    private void surveyLater() {
        long millis =
                PAUSE_MILLIS_PER_MEMBER * Cluster.get(system).state().members().size();
        getTimers()
                .startSingleTimer(Due.SURVEY, Due.SURVEY, Duration.ofMillis(Math.max(SHORTEST_PAUSE_MILLIS, millis)));
    }

    private void onFindings(EntityFindings now) {
        seen.keySet()
                .removeIf(sentence ->
                        !now.findings().contains(sentence) && !now.notes().contains(sentence));
        for (String finding : now.findings()) {
            if (seen.merge(finding, 1, Integer::sum) == SURVEYS_UNTIL_LOGGED) {
                LOG.warn("Entities are at risk: {}.", LogText.oneLine(finding));
            }
        }
        for (String note : now.notes()) {
            if (seen.merge(note, 1, Integer::sum) == SURVEYS_UNTIL_LOGGED) {
                LOG.info("Note on {}.", LogText.oneLine(note));
            }
        }
    }
}
