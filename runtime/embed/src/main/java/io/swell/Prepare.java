package io.swell;

import io.swell.node.providers.PreparedStart;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Makes an AOT cache with which a program's nodes start in about a third of the time. It runs none of the program's code. Give it the
 * program's class path, the options for its heap and garbage collector, and a folder to write:
 *
 * {@snippet lang=dockerfile :
 * RUN java -cp /app/app.jar io.swell.Prepare /app/start
 * ENTRYPOINT ["java", "@/app/start/options", "com.example.Main"]
 * }
 *
 * The file {@code options} has those options, the class path and the cache. If a jar changes later, Swell refuses to start with it.
 */
public final class Prepare {

    private Prepare() {}

    /** Exits with 1 if no cache can be made, and with 2 without a folder. */
    public static void main(String[] arguments) throws InterruptedException {
        if (arguments.length != 1) {
            System.err.println("usage: java -cp CLASS_PATH io.swell.Prepare FOLDER");
            System.exit(2);
        }
        try {
            System.out.println(
                    "Start the program with: java @" + PreparedStart.make(Path.of(arguments[0])) + " MAIN_CLASS");
        } catch (IOException e) {
            System.err.println("Swell cannot make an AOT cache: " + e.getMessage());
            System.exit(1);
        }
    }
}
