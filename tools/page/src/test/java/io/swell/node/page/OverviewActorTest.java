package io.swell.node.page;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.ManualTime;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import io.swell.node.management.view.DeploymentView.Observed;
import io.swell.node.page.OverviewActor.GetNews;
import io.swell.node.page.OverviewActor.News;
import io.swell.node.page.view.HeaderView;
import io.swell.node.page.view.HeaderView.Controller;
import io.swell.node.page.view.RowView;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class OverviewActorTest {

    private final ActorTestKit kit = ActorTestKit.create(ManualTime.config());
    private final ManualTime time = ManualTime.get(kit.system());
    private final Queue<CompletableFuture<Overview>> asked = new ArrayDeque<>();
    private final ActorRef<OverviewActor.Command> actor = kit.spawn(OverviewActor.create(this::look, () -> 0));
    private final TestProbe<News> viewer = kit.createTestProbe(News.class);

    private CompletableFuture<Overview> look() {
        CompletableFuture<Overview> question = new CompletableFuture<>();
        asked.add(question);
        return question;
    }

    @AfterEach
    void stop() {
        kit.shutdownTestKit();
    }

    private static Overview overview(RowView... rows) {
        return new Overview(new HeaderView(1, null, new Controller("a:1", 0), null), Arrays.asList(rows));
    }

    private static RowView row(String name, int ongoing) {
        return new RowView(
                name,
                "steady",
                0,
                ongoing,
                0,
                1,
                new Observed(1, 0, 0, 0, 0),
                null,
                null,
                "why",
                "why",
                false,
                null,
                null);
    }

    private CompletableFuture<Overview> question() {
        return viewer.awaitAssert(() -> {
            assertThat(asked).hasSize(1);
            return asked.remove();
        });
    }

    private News ask(long since, Overview answer) {
        actor.tell(new GetNews(since, viewer.getRef()));
        time.timePasses(Duration.ofSeconds(1));
        question().complete(answer);
        return viewer.receiveMessage();
    }

    @Test
    void asksTheControllerOnceForAllViewersAndNotAtAllWithoutViewers() {
        TestProbe<News> other = kit.createTestProbe(News.class);
        actor.tell(new GetNews(0, viewer.getRef()));
        actor.tell(new GetNews(0, other.getRef()));
        question().complete(overview(row("a", 1)));

        assertThat(viewer.receiveMessage()).isEqualTo(other.receiveMessage());
        time.timePasses(Duration.ofMinutes(1));
        actor.tell(new GetNews(1, viewer.getRef()));
        question().complete(overview(row("a", 1)));
        viewer.receiveMessage();
        assertThat(asked).isEmpty();
    }

    @Test
    void sendsEachViewerOnlyWhatHasChangedSinceItsLastUpdate() {
        News first = ask(0, overview(row("a", 1), row("b", 1)));
        News second = ask(first.version(), overview(row("a", 1), row("b", 2)));

        assertThat(first.json().utf8String())
                .contains("\"all\":true")
                .contains("\"a\"")
                .contains("\"b\"");
        assertThat(second.json().utf8String())
                .contains("\"all\":false")
                .contains("\"b\"")
                .doesNotContain("\"a\"");
        assertThat(ask(first.version(), overview(row("a", 1), row("b", 2)))
                        .json()
                        .utf8String())
                .as("a viewer that missed an update gets its changes with the next")
                .contains("\"b\"");
        assertThat(ask(second.version(), overview(row("b", 2))).json().utf8String())
                .as("a deployment was removed")
                .contains("\"all\":true");
    }

    @Test
    void aViewerThatComesDuringAPauseGetsTheLatestUpdateAtOnce() {
        News first = ask(0, overview(row("a", 1)));

        actor.tell(new GetNews(0, viewer.getRef()));

        assertThat(viewer.receiveMessage()).isEqualTo(first);
        assertThat(asked).isEmpty();
    }

    @Test
    void showsThatTheControllerDoesNotAnswerAndSinceWhen() {
        News first = ask(0, overview(row("a", 1)));
        actor.tell(new GetNews(first.version(), viewer.getRef()));
        time.timePasses(Duration.ofSeconds(1));
        question().completeExceptionally(new TimeoutException("the controller did not answer"));

        assertThat(viewer.receiveMessage().json().utf8String())
                .contains("\"at\":1,\"away\":\"the controller did not answer\"");
    }
}
