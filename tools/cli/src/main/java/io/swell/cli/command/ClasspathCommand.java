package io.swell.cli.command;

import java.io.File;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Prints the folder of Swell's jars. The launcher answers this itself, without starting Java. */
@Command(name = "classpath", description = "Print the class path for javac -cp and java -cp.")
final class ClasspathCommand implements Callable<Integer> {

    @Spec
    @SuppressWarnings("NullAway.Init") // set by picocli
    private CommandSpec spec;

    @Override
    public Integer call() throws URISyntaxException {
        Path jar = Path.of(
                getClass().getProtectionDomain().getCodeSource().getLocation().toURI());
        spec.commandLine().getOut().println(jar.getParent() + File.separator + "*");
        return 0;
    }
}
