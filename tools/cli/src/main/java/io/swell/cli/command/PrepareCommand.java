package io.swell.cli.command;

import io.swell.node.providers.PreparedStart;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/** {@code swell prepare}: makes an AOT cache in the folder {@code start} beside the jars, which the launcher gives to {@code swell node}. */
@Command(
        name = "prepare",
        description = "Prepare this installation, once: nodes then start in about a third of the time.")
final class PrepareCommand implements Callable<Integer> {

    @Override
    public Integer call() throws InterruptedException, URISyntaxException {
        Path jar = Path.of(PrepareCommand.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        try {
            PreparedStart.make(jar.resolveSibling("start"));
        } catch (IOException e) {
            System.err.println("swell: cannot make an AOT cache: " + e.getMessage());
            return ExitCode.FAILURE;
        }
        return ExitCode.OK;
    }
}
