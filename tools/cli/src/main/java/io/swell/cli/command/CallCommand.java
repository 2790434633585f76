package io.swell.cli.command;

import io.swell.cli.operate.CallBody;
import io.swell.cli.operate.NotDone;
import io.swell.cli.operate.OperatorCall;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.input.BadInput;
import io.swell.shared.protocol.JsonCall;
import io.swell.shared.protocol.service.JsonMethodCall;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Calls a deployment through the endpoint of a node. */
@Command(
        name = "call",
        description = {
            "Call a deployment with JSON or files, and print its response, or a stream line by line.",
            "Request and response have the fields of the types that the handler declares.",
            "For a method with several parameters, the request is an object with their names, or an array."
        })
final class CallCommand extends Subcommand {

    @Parameters(index = "0", paramLabel = "NAME", description = "The deployment, or NAME.METHOD for a service.")
    private String name = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "JSON",
            description = "The request, such as '{\"text\": \"one two\"}' or '\"one two\"'; - reads standard input.")
    private @Nullable String request;

    @Option(
            names = "--example",
            description = "Print an example of request and response instead of calling the handler.")
    private boolean example;

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            description = "How long to wait for the response (default: swell.handle.request-timeout of the node).")
    private @Nullable String timeout;

    @Option(
            names = "--file",
            paramLabel = "NAME=PATH",
            description =
                    "Send a file for the parameter NAME; may be repeated. JSON is then an object with the other parameters.")
    private List<String> files = new ArrayList<>();

    @Option(
            names = "--output",
            paramLabel = "FILE",
            description = "Write the response to this file: bytes as they are, anything else as JSON.")
    private @Nullable Path output;

    @Mixin
    private NodeChoice node = new NodeChoice();

    @Override
    public Integer call() throws NotDone, IOException {
        Flags flags = new Flags();
        String[] parts = name.split("\\.", 2);
        DeploymentId deployment = flags.deployment(parts[0]);
        String method = parts.length == 1 ? "" : parts[1];
        flags.require(parts.length == 1 || JsonMethodCall.isName(method), "METHOD", JsonMethodCall.RULE, method);
        flags.require(
                example || request != null || !method.isEmpty() || !files.isEmpty(),
                "JSON",
                "must be the request; --example prints one",
                "");
        flags.require(!example || request == null, "JSON", "must be left out with --example", String.valueOf(request));
        Optional<Duration> limit = Optional.ofNullable(timeout).map(text -> flags.duration("--timeout", text));
        OperatorCall call = new OperatorCall(node.connect(flags), deployment, method, limit, node.json());
        if (example) {
            streams().out().println(call.examples());
            return ExitCode.OK;
        }
        String json = "-".equals(request) ? input() : Objects.requireNonNullElse(request, "null");
        call.call(
                files.isEmpty() ? CallBody.of(json) : CallBody.of(json, files),
                streams().out(),
                Optional.ofNullable(output));
        return ExitCode.OK;
    }

    private String input() throws IOException {
        byte[] bytes = streams().in().readNBytes(JsonCall.MOST_BYTES + 1);
        if (bytes.length > JsonCall.MOST_BYTES) {
            throw BadInput.of("standard input", "must have at most " + JsonCall.MOST_BYTES + " bytes", "more");
        }
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
