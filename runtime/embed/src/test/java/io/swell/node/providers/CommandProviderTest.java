package io.swell.node.providers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.ConfigUtil;
import io.swell.provider.NodeListing;
import io.swell.provider.NodeListing.Node;
import io.swell.provider.NodeListing.State;
import io.swell.shared.config.InvalidConfiguration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CommandProviderTest {

    private static final Duration LONG = Duration.ofMinutes(1);

    @TempDir
    private Path folder;

    @Test
    void passesEachCallAsArgumentsThatNoShellReads() throws Exception {
        CommandProvider provider = running("printf '%s|' \"$SWELL_POOL\" \"$@\" >>calls");

        provider.growTo(3);
        provider.remove("a;b $(c)");
        provider.cancelOrders(1);

        assertThat(folder.resolve("calls")).hasContent("general|grow|3|general|remove|a;b $(c)|general|cancel|1|");
    }

    @Test
    void readsAListingInAnyLetterCaseAndLineEnding() throws IOException {
        assertThat(CommandProvider.parse(String.join(
                        "\r\n",
                        "Ordered 3",
                        "",
                        "node\ti-1\tRUNNING",
                        "node i-2 starting no \u001b room",
                        "problem quota of 2",
                        "managed-by a policy")))
                .isEqualTo(new NodeListing(
                        3,
                        List.of(new Node("i-1", State.RUNNING), new Node("i-2", State.STARTING, "no room")),
                        "quota of 2",
                        "a policy"));
    }

    @Test
    void readsThatThePoolIsScaledToZero() throws IOException {
        assertThat(CommandProvider.parse("ordered 0").isScaledToZero()).isFalse();
        assertThat(CommandProvider.parse("ordered 0\nscaled-to-zero").isScaledToZero())
                .isTrue();
        assertThatThrownBy(() -> CommandProvider.parse("ordered 2\nscaled-to-zero"))
                .hasMessageContaining("only with 'ordered 0'");
    }

    @Test
    void readsARolloutWithItsSurgeNodes() throws IOException {
        NodeListing listing = CommandProvider.parse(
                "ordered 1\nsurge b\nnode a running\nnode b starting\nrollout a refresh\ngrace-period 90");

        assertThat(listing.rollout()).isEqualTo("a refresh");
        assertThat(listing.nodes())
                .containsExactly(new Node("a", State.RUNNING), new Node("b", State.STARTING, "", true));
        assertThat(listing.gracePeriod()).contains(Duration.ofSeconds(90));
    }

    @Test
    void onlyAnExitWithACauseInsideTheProcessIsACrash() throws IOException {
        NodeListing listing = CommandProvider.parse("""
        ordered 0
        exit aborted 1800000000 134
        exit killed 1800000000 137
        EXIT too-large 1800000000 137 Out-Of-Memory
        exit terminated 1800000000 143
        exit partitioned 1800000000 255
        """);

        assertThat(listing.exits())
                .filteredOn(NodeListing.Exit::isCrash)
                .extracting(NodeListing.Exit::node)
                .containsExactly("aborted", "too-large");
    }

    @ParameterizedTest
    @CsvSource({
        "ordered 1;exit a 134, exit ID UNIX-TIME CODE",
        "ordered 1;surge a, for each 'surge ID'",
        "'', a line 'ordered N'",
        "node a running, a line 'ordered N'",
        "ordered -1, one line 'ordered N'",
        "ordered 1;ordered 2, one line 'ordered N'",
        "ordered 1;maximum many, one line 'maximum N'",
        "ordered 1;minimum 3;maximum 2, not above the maximum",
        "ordered 1;node a up, starting|running|ending",
        "ordered 1;node --all running, starting|running|ending",
        "ordered 2;node a running;node a ending, each node once",
        "ordered 1;nod a running, was: nod a running"
    })
    void refusesAListingThatItDoesNotUnderstand(String lines, String message) {
        assertThatThrownBy(() -> CommandProvider.parse(lines.replace(';', '\n')))
                .hasMessageContaining(message);
    }

    @Test
    void quotesTheLastErrorOfAProgramThatFails() {
        assertThatThrownBy(running("echo ordered 1; echo trying >&2; echo no credentials >&2; exit 3")::list)
                .hasMessage("bash list ended with exit code 3: no credentials");
    }

    @Test
    void endsAProgramWithEndlessOutput() {
        assertThatThrownBy(running("yes")::list).hasMessage("bash list printed more than 4 MiB");
    }

    @Test
    void anInterruptEndsTheProgramAndWhatItStarted() throws Exception {
        Thread call = new Thread(new FutureTask<>(running("sleep 600 & echo $! >new; mv new pid; wait")::list));
        call.start();
        await().atMost(LONG).until(() -> Files.exists(folder.resolve("pid")));
        ProcessHandle sleep = handleIn("pid");

        call.interrupt();

        // Where nothing reaps orphans, an ended process stays in the table, without its command.
        await().atMost(LONG).until(() -> sleep.info().command().isEmpty());
    }

    @Test
    void aNodeThatTheProgramLeavesRunningDoesNotHoldUpTheCall() throws Exception {
        running("sleep 600 & echo $! >pid").growTo(1);

        assertThat(handleIn("pid").destroy()).isTrue();
    }

    @Test
    void refusesSettingsWithoutAProgramOrWithAnUnknownKey() {
        assertThatThrownBy(() -> new CommandProvider(Pools.of("provider = command, command.programm = [a]")))
                .isInstanceOf(InvalidConfiguration.class)
                .hasMessageContaining("swell.node-pools.general.command.program must name a program")
                .hasMessageContaining("command.programm is not a known key (nearest: program)");
    }

    @Test
    void theExampleForEc2ListsItsGroupAndRepeatsNoChange() throws Exception {
        CommandProvider provider = ec2("4 0 9 True units 1 None;i-1 InService;i-2 Pending:Wait;i-3 Terminating");

        NodeListing listing = provider.list();
        provider.growTo(3);
        provider.remove("i-3");
        provider.growTo(5);
        provider.remove("i-1");
        provider.cancelOrders(0);

        List<Node> nodes =
                List.of(new Node("i-1", State.RUNNING), new Node("i-2", State.STARTING), new Node("i-3", State.ENDING));
        assertThat(listing)
                .isEqualTo(new NodeListing(
                        4,
                        nodes,
                        "No more vCPUs.; No such image.",
                        "",
                        0,
                        9,
                        /* rollout= */ "",
                        Optional.empty(),
                        List.of(),
                        /* isScaledToZero= */ false));
        assertThat(Files.readAllLines(folder.resolve("calls")))
                .containsExactly(
                        "workers --desired-capacity 5",
                        "i-1 --should-decrement-desired-capacity --output",
                        "workers --desired-capacity 2");
    }

    @Test
    void theExampleForEc2StaysWithinTheSizesOfItsGroup() throws Exception {
        CommandProvider provider = ec2("3 2 4 True units 1 Launch;i-1 InService");

        provider.growTo(5);
        provider.cancelOrders(0);

        assertThat(Files.readAllLines(folder.resolve("calls")))
                .containsExactly("workers --desired-capacity 4", "workers --desired-capacity 2");
        assertThat(provider.list().problem()).isEqualTo("the process Launch of workers is suspended");
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "1, 0", "2, 2"})
    void theExampleForEc2LowersNoCountThatLacksTheInstanceOrIsAtItsMinimum(int desired, int minimum) throws Exception {
        CommandProvider provider = ec2(desired + " " + minimum + " 4 True units 1 None;i-1 InService;i-2 InService");

        provider.remove("i-1");

        assertThat(provider.list().ordered()).isEqualTo(2);
        assertThat(folder.resolve("calls")).hasContent("i-1 --no-should-decrement-desired-capacity --output");
    }

    @ParameterizedTest
    @CsvSource({
        "None, there is no Auto Scaling group workers",
        "0 0 4 False units 1 None, turn on scale-in protection",
        "0 0 4 True vcpu 1 None, must count instances",
        "0 0 4 True units 4 None, must count instances"
    })
    void theExampleForEc2RefusesAGroupThatItCannotSize(String group, String message) throws Exception {
        assertThatThrownBy(ec2(group)::list).hasMessageContaining(message);
    }

    /** @param group the answer to the script's query, with a semicolon between lines */
    private CommandProvider ec2(String group) throws IOException {
        Files.writeString(folder.resolve("group"), group.replace(' ', '\t').replace(';', '\n'));
        Path aws = Files.writeString(folder.resolve("aws"), """
                #!/bin/sh
                case $2 in
                  describe-auto-scaling-groups) cat group ;;
                  describe-scaling-activities) printf '%s\\t%s\\t%s\\n' InProgress None Launching Successful None Terminating \\
                    Cancelled 'No more vCPUs.' Launching Cancelled 'No more vCPUs.' Launching \\
                    Failed 'No such image.' Launching Successful None Launching Failed 'Long ago.' Launching ;;
                  *) echo "$4 $5 $6" >>calls ;;
                esac
                """);
        assertThat(aws.toFile().setExecutable(true)).isTrue();
        return running("PATH=$PWD:$PATH exec bash '"
                + Path.of("../../deploy/ec2-group").toAbsolutePath() + "' workers \"$@\"");
    }

    private ProcessHandle handleIn(String file) throws IOException {
        return ProcessHandle.of(
                        Long.parseLong(Files.readString(folder.resolve(file)).strip()))
                .orElseThrow();
    }

    private CommandProvider running(String script) {
        return new CommandProvider(Pools.of("provider = command, command.program = [bash, \"-c\", "
                + ConfigUtil.quoteString("cd \"$0\"; " + script) + ", " + ConfigUtil.quoteString(folder.toString())
                + "]"));
    }
}
