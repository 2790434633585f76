package io.swell.controller.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestInbox;
import io.swell.controller.BareController;
import io.swell.controller.cycle.cluster.ControllerState;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.DeploymentText;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.protocol.ControllerCommand.HandlersChecked;
import io.swell.shared.protocol.ControllerCommand.HostReport;
import io.swell.shared.protocol.HostCommand;
import io.swell.shared.protocol.HostCommand.CheckHandlers;
import io.swell.shared.protocol.HostCommand.NeededHandler;
import io.swell.testsupport.Messages;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** One host lacks the handler of an applied configuration; another one joins. */
class HandlerQuestionsTest {

    private static final ActorTestKit KIT = ActorTestKit.create();
    private static final ProcessId LACKS = new ProcessId("10.0.0.1:25520", 1);
    private static final ProcessId JOINS = new ProcessId("10.0.0.2:25520", 1);
    private static final DeploymentConfig SEARCH =
            DeploymentText.read(new DeploymentId("search"), "{\"handler\":\"com.acme.Search\"}");
    private static final String VERSION = HandlerQuestions.versionOf(SEARCH);
    private static final CheckHandlers QUESTION =
            new CheckHandlers(BareController.TERM, List.of(new NeededHandler(SEARCH.id(), VERSION, "com.acme.Search")));

    private final TestInbox<HostCommand> joins = TestInbox.create();
    private final ControllerState state = BareController.state(KIT);
    private int timers;
    private final HandlerQuestions questions = new HandlerQuestions(state, () -> timers++);

    @AfterAll
    static void stop() {
        KIT.shutdownTestKit();
    }

    @BeforeEach
    void begin() {
        report(LACKS, TestInbox.create());
        questions.ask(SEARCH);
        questions.answered(new HandlersChecked(LACKS, Map.of(VERSION, "not found")));
        questions.repeat(); // no question is open
        timers = 0;
        report(JOINS, joins);
        assertThat(state.fleet().unable(VERSION)).containsOnlyKeys(LACKS, JOINS);
    }

    @Test
    void asksANewHostUntilItAnswers() {
        questions.askNewHost(JOINS, List.of(SEARCH));
        questions.repeat();
        assertThat(joins.getAllReceived()).containsExactly(QUESTION, QUESTION);
        assertThat(questions.isAnswered(VERSION)).isFalse();
        assertThat(timers).isEqualTo(2);

        questions.answered(new HandlersChecked(JOINS, Map.of(VERSION, "")));
        questions.repeat();

        assertThat(joins.hasMessages()).isFalse();
        assertThat(questions.isAnswered(VERSION)).isTrue();
        assertThat(timers).isEqualTo(2);
        assertThat(state.fleet().unable(VERSION)).containsOnlyKeys(LACKS);
    }

    @Test
    void aHostThatNeverAnswersIsAssumedToHaveTheHandler() {
        questions.askNewHost(JOINS, List.of(SEARCH));
        for (int i = 0; i <= HandlerQuestions.MOST_REPEATS; i++) {
            questions.repeat();
        }

        assertThat(joins.getAllReceived()).hasSize(1 + HandlerQuestions.MOST_REPEATS);
        assertThat(timers).as("no timer after the last question").isEqualTo(1 + HandlerQuestions.MOST_REPEATS);
        assertThat(state.fleet().unable(VERSION)).containsOnlyKeys(LACKS);
    }

    /** A deployment of the configuration file may need the same handler. */
    @Test
    void asksANewHostForAHandlerThatAnotherHostLacksEvenIfNoAppliedDeploymentNeedsIt() {
        questions.askNewHost(JOINS, List.of());

        assertThat(joins.getAllReceived()).containsExactly(QUESTION);
    }

    private void report(ProcessId process, TestInbox<HostCommand> host) {
        HostReport report = Messages.hostReport(
                process,
                HostReport.EVERYTHING,
                1,
                0,
                1,
                Map.of("cpu", 8.0),
                false,
                List.of(),
                List.of(),
                host.getRef());
        state.fleet().hostReported(state.hosts().changes(report), 0);
        state.hosts().file(report);
    }
}
