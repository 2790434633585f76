package io.swell.cli.doctor;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.swell.node.Libraries;
import io.swell.shared.jackson.JacksonParts;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.LoggerFactory;
import org.slf4j.helpers.NOPLoggerFactory;

/** A program that tries the libraries on its class path in a local actor system, and prints findings. It opens no port. */
final class LibraryTrial {

    /** Tells findings from the lines of a log. */
    static final String FINDING = "swell-finding: ";

    /** The versions with their artifacts, in Akka's long message about mixed versions. */
    private static final Pattern MIXED = Pattern.compile("\\(\\d[^,]*, \\[.*]\\)");

    private LibraryTrial() {}

    public static void main(String[] arguments) {
        try {
            if (LoggerFactory.getILoggerFactory() instanceof NOPLoggerFactory) {
                print("Swell's warnings are lost, since SLF4J finds no provider for its version: depend on"
                        + " ch.qos.logback:logback-classic, 1.3 or newer, and on org.slf4j:slf4j-api 2");
            }
            Config config = ConfigFactory.parseString("akka.logger-startup-timeout = 60s")
                    .withFallback(JacksonParts.adapt(ConfigFactory.defaultReference()));
            tryMessages(ActorSystem.create(Behaviors.empty(), "trial", config));
        } catch (Exception | LinkageError e) {
            print(doesNotStart(Objects.requireNonNullElse(e.getCause(), e).toString()));
        }
        Runtime.getRuntime().halt(0); // a system that started in part may never shut down
    }

    private static void tryMessages(ActorSystem<?> system) {
        try {
            Libraries.requireWorking(system);
        } catch (IllegalStateException e) {
            print(String.valueOf(e.getMessage()));
        }
    }

    static String doesNotStart(String failure) {
        Matcher mixed = MIXED.matcher(failure);
        return mixed.find()
                ? "Akka's libraries have several versions, " + mixed.group()
                        + ": declare all in one version, or import io.swell:swell-bom and remove your own versions"
                : "Akka does not start with this class path (" + failure
                        + "): import io.swell:swell-bom, which sets versions that fit, and give all jars of the service";
    }

    private static void print(String finding) {
        System.out.println("\n" + FINDING + finding.replace('\n', ' '));
    }
}
