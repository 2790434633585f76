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
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers the members of the node's cluster that can run the controller, for the node's next start: {@code
 * node-PORT.voters} beside the saved state, in UTF-8.
 *
 * <pre>
 * swell-voters 1
 * akka://swell@node1:25520
 * akka://swell@node2:25520
 * end
 * </pre>
 *
 * <p>A file that is missing, incomplete or of another version means that they are not known.
 */
final class VotersFile {

    private static final Logger LOG = LoggerFactory.getLogger(VotersFile.class);
    private static final String TITLE = "swell-voters 1";
    private static final String END = "end";

    private final Path file;

    VotersFile(Path file) {
        this.file = file;
    }

    /** The addresses of the members; empty if they are not known. */
    Set<Address> read() {
        try {
            List<String> lines = Files.readAllLines(file);
            int last = lines.size() - 1;
            if (last > 0 && lines.get(0).equals(TITLE) && lines.get(last).equals(END)) {
                return lines.subList(1, last).stream()
                        // The state folder may have moved between Akka and Pekko.
                        .map(line -> AddressFromURIString.parse(line.replaceFirst("^\\w+:", "akka:")))
                        .collect(Collectors.toSet());
            }
            LOG.warn("Ignored an incomplete file: the members of this node's last cluster. file={}", file);
        } catch (NoSuchFileException e) {
            LOG.debug("No members of a last cluster are known. file={}", file);
        } catch (IOException e) {
            LOG.warn("Cannot read the members of this node's last cluster. file={} why={}", file, e.toString());
        }
        return Set.of();
    }

    /** Replaces the file as a whole. A failure is logged only, since the file just makes a start safer. */
    void write(Collection<Address> members) {
        List<String> lines = new ArrayList<>(List.of(TITLE));
        members.stream().map(Address::toString).sorted().forEach(lines::add);
        lines.add(END);
        Path next = file.resolveSibling(file.getFileName() + ".new");
        try {
            Files.createDirectories(file.toAbsolutePath().getParent());
            Files.write(next, lines, StandardCharsets.UTF_8);
            Files.move(next, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            LOG.warn("Cannot save the members of the cluster. file={} why={}", file, e.toString());
        }
    }
}
