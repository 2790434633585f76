package io.swell.cli.operate;

import com.fasterxml.jackson.core.JsonProcessingException;
import java.io.PrintStream;
import java.net.URI;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;

/** Sends a request to a node and shows the answer. */
public final class Operate {

    private static final int DONE = 0;
    private static final int FAILED = 1;

    private Operate() {}

    /**
     * Sends the request.
     *
     * @param token identifies the sender; empty for nodes without a token file
     * @param json whether to print the answer as received
     * @param zone time zone for times
     * @return the exit code: 0 for success, 1 if the node refused or could not be reached
     */
    public static int run(
            OperatorRequest request,
            URI url,
            Optional<String> token,
            boolean json,
            ZoneId zone,
            PrintStream out,
            PrintStream err) {
        try {
            String answer = new NodeConnection(url, token).ask(request);
            List<String> text = request.text(answer, zone);
            (json ? List.of(answer.stripTrailing()) : text).forEach(out::println);
            Answers.secondsOld(answer)
                    .ifPresent(seconds ->
                            err.println("swell: no controller answers; this status is " + seconds + " s old"));
            return DONE;
        } catch (JsonProcessingException e) {
            err.println("swell: " + url + " did not answer as a node of Swell does");
        } catch (NotDone e) {
            err.println("swell: " + e.getMessage());
        }
        return FAILED;
    }
}
