package io.swell.node.membership;

import io.swell.shared.input.PrivateFiles;
import io.swell.shared.protocol.SeedCommand.Profile;
import io.swell.shared.protocol.SeedCommand.Stop;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the {@link LastCluster} for the node's next start: {@code node-PORT.voters} beside the saved state, in UTF-8.
 *
 * <pre>
 * swell-voters 3
 * node2:25520 controller
 * node4:25520 replica singletons machine general/i-07a1
 * node5:25520 stopped
 * lost node3:25520
 * end
 * </pre>
 *
 * <p>Unknown words after an address are ignored. Versions 1 and 2 have the Akka addresses of the controller nodes, this node's included. A file that is missing, incomplete or of
 * another version means that nothing is known.
 */
final class VotersFile {

    private static final Logger LOG = LoggerFactory.getLogger(VotersFile.class);
    private static final Set<String> OLDER_TITLES = Set.of("swell-voters 1", "swell-voters 2");
    private static final String TITLE = "swell-voters 3";
    private static final String MACHINE = " machine ";
    private static final String LOST = "lost ";

    private static final String END = "end";

    private final Path file;

    VotersFile(Path file) {
        this.file = file;
    }

    LastCluster read(String self) {
        try {
            List<String> lines = Files.readAllLines(file);
            int last = lines.size() - 1;
            if (last > 0
                    && (lines.getFirst().equals(TITLE) || OLDER_TITLES.contains(lines.getFirst()))
                    && lines.get(last).equals(END)) {
                return parse(lines.subList(1, last), !lines.getFirst().equals(TITLE), self);
            }
            LOG.warn(
                    "Ignored an incomplete file: the members of this node's last cluster. No action is needed; the node writes it again once it has joined. file={}",
                    file);
        } catch (NoSuchFileException _) {
            LOG.debug("No members of a last cluster are known. file={}", file);
        } catch (IOException e) {
            LOG.warn(
                    "Cannot read the members of this node's last cluster. Check the file's permissions. file={} why={}",
                    file,
                    e.toString());
        }
        return LastCluster.UNKNOWN;
    }

    private static LastCluster parse(List<String> lines, boolean isOlder, String self) {
        Map<String, Profile> members = new HashMap<>();
        Set<String> lost = new HashSet<>();
        for (String line : lines) {
            String[] parts = line.split(MACHINE, 2);
            List<String> words = List.of(parts[0].split(" ", -1));
            if (line.startsWith(LOST)) {
                lost.add(MembershipSettings.nameOf(line.substring(LOST.length())));
            } else if (words.getFirst().matches(".+:\\d+")) {
                Profile profile = Profile.of(
                        isOlder || words.contains("controller"),
                        words.contains("replica"),
                        parts.length > 1 ? parts[1] : "");
                profile = words.contains("singletons") ? profile.withSingletons() : profile;
                profile = words.contains("stopped") ? profile.with(Stop.BEGUN) : profile;
                members.put(MembershipSettings.nameOf(words.getFirst()), profile);
            }
        }
        boolean hadOtherAddress = members.remove(self) == null && isOlder;
        return new LastCluster(hadOtherAddress ? Map.of() : members, lost);
    }

    private static String line(String address, Profile member) {
        return address
                + (member.isController() ? " controller" : "")
                + (member.hasReplicas() ? " replica" : "")
                + (member.hasSingletons() ? " singletons" : "")
                + (member.stop().isPresent() ? " stopped" : "")
                + (member.machine().isEmpty() ? "" : MACHINE + member.machine());
    }

    /** Replaces the file as a whole. A failure is logged only, since the file just makes a start safer. */
    void write(LastCluster last) {
        List<String> lines = new ArrayList<>(List.of(TITLE));
        new TreeMap<>(last.members()).forEach((address, member) -> lines.add(line(address, member)));
        last.lost().stream().map(node -> LOST + node).sorted().forEach(lines::add);

        lines.add(END);
        Path next = file.resolveSibling(file.getFileName() + ".new");
        try {
            PrivateFiles.createFolder(
                    Objects.requireNonNull(file.toAbsolutePath().getParent()));
            PrivateFiles.write(next, lines);
            Files.move(next, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            LOG.warn(
                    "Cannot save the members of the cluster. Check the free space and permissions of swell.cluster.state-folder. file={} why={}",
                    file,
                    e.toString());
        }
    }
}
