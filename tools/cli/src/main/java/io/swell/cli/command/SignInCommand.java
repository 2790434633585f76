package io.swell.cli.command;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.swell.cli.operate.NodeConnection;
import io.swell.cli.operate.NotDone;
import io.swell.shared.text.Json;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** A command that passes its token for a node on to a script or a browser. */
abstract class SignInCommand extends Subcommand {

    @Mixin
    private NodeChoice node = new NodeChoice();

    final NodeConnection connect() {
        return node.connect(new Flags());
    }

    /** @param field the value's name with {@code --json} */
    final Integer print(String field, String value) throws JsonProcessingException {
        streams().out().println(node.json() ? Json.MAPPER.writeValueAsString(Map.of(field, value)) : value);
        return ExitCode.OK;
    }

    @Command(name = "page", description = "Print a link that signs in to the live page.")
    static final class Page extends SignInCommand {

        @Override
        public Integer call() throws NotDone, JsonProcessingException {
            return print("link", connect().signInLink());
        }
    }

    @Command(name = "token", description = "Print your token for a node, for scripts that send HTTP requests.")
    static final class Token extends SignInCommand {

        @Override
        public Integer call() throws NotDone, JsonProcessingException {
            return print("token", connect().requireToken());
        }
    }
}
