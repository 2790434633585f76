package io.swell.node.membership;

import akka.actor.Address;
import akka.actor.AddressFromURIString;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the {@link LastCluster} for the node's next start: {@code node-PORT.voters} beside the saved state, in UTF-8.
 *
 * <pre>
 * swell-voters 2
 * akka://swell@node1:25520
 * akka://swell@node2:25520
 * lost akka://swell@node3:25520
 * removed
 * end
 * </pre>
 *
 * <p>Without {@code lost} and {@code removed} it is written as version 1, which Swell 0.3 can read. A file that is missing, incomplete
 * or of another version means that nothing is known.
 */
final class VotersFile {

    private static final Logger LOG = LoggerFactory.getLogger(VotersFile.class);
    private static final String PLAIN_TITLE = "swell-voters 1";
    private static final String TITLE = "swell-voters 2";
    private static final String LOST = "lost ";
    private static final String REMOVED = "removed";
    private static final String END = "end";

    private final Path file;

    VotersFile(Path file) {
        this.file = file;
    }

    /** Without voters if nothing is known. */
    LastCluster<Address> read() {
        try {
            List<String> lines = Files.readAllLines(file);
            int last = lines.size() - 1;
            if (last > 0
                    && Set.of(PLAIN_TITLE, TITLE).contains(lines.get(0))
                    && lines.get(last).equals(END)) {
                return parse(lines.subList(1, last));
            }
            LOG.warn(
                    "Ignored an incomplete file: the members of this node's last cluster. No action is needed; the node writes it again once it has joined. file={}",
                    file);
        } catch (NoSuchFileException e) {
            LOG.debug("No members of a last cluster are known. file={}", file);
        } catch (IOException e) {
            LOG.warn(
                    "Cannot read the members of this node's last cluster. Check the file's permissions. file={} why={}",
                    file,
                    e.toString());
        }
        return LastCluster.of(Set.of());
    }

    private static LastCluster<Address> parse(List<String> lines) {
        Set<Address> voters = new HashSet<>();
        Set<Address> lost = new HashSet<>();
        for (String line : lines) {
            if (line.startsWith(LOST)) {
                lost.add(address(line.substring(LOST.length())));
            } else if (!line.equals(REMOVED)) {
                voters.add(address(line));
            }
        }
        return new LastCluster<>(voters, lost, lines.contains(REMOVED));
    }

    /** The state folder may have moved between Akka and Pekko. */
    private static Address address(String text) {
        return AddressFromURIString.parse(text.replaceFirst("^\\w+:", "akka:"));
    }

    /** Replaces the file as a whole. A failure is logged only, since the file just makes a start safer. */
    void write(LastCluster<Address> last) {
        List<String> lines =
                new ArrayList<>(List.of(last.lost().isEmpty() && !last.wasRemoved() ? PLAIN_TITLE : TITLE));
        last.voters().stream().map(Address::toString).sorted().forEach(lines::add);
        last.lost().stream().map(node -> LOST + node).sorted().forEach(lines::add);
        if (last.wasRemoved()) {
            lines.add(REMOVED);
        }
        lines.add(END);
        Path next = file.resolveSibling(file.getFileName() + ".new");
        try {
            Files.createDirectories(file.toAbsolutePath().getParent());
            Files.write(next, lines, StandardCharsets.UTF_8);
            Files.move(next, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            LOG.warn(
                    "Cannot save the members of the cluster. Check the free space and permissions of swell.cluster.state-folder. file={} why={}",
                    file,
                    e.toString());
        }
    }
}
