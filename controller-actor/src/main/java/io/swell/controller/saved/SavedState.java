package io.swell.controller.saved;

import akka.actor.typed.ActorSystem;
import akka.cluster.Member;
import akka.cluster.typed.Cluster;
import io.swell.controller.saved.file.DamagedState;
import io.swell.controller.saved.file.FileClaim;
import io.swell.controller.saved.file.LaterState;
import io.swell.controller.saved.file.SavedEntry;
import io.swell.controller.saved.file.SavedEntry.Kind;
import io.swell.controller.saved.file.StateFile;
import io.swell.shared.input.SetAsideFile;
import io.swell.shared.text.ShortText;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file in which this node saves the controller's state.
 *
 * <p>No state is replaced that was not read. A file that cannot be read is renamed, and read again when the node starts; of two
 * entries with the same name the newer one counts then. If nodes share a folder and a port, those of one cluster save the same,
 * so one of them writes the file. A node of another cluster gets a file of its own.
 */
public final class SavedState implements Closeable {

    private static final Logger LOG = LoggerFactory.getLogger(SavedState.class);

    /** End of the name of files that were not read. */
    private static final String UNREAD = "unread";

    private static final String WITHOUT_THE_FILE =
            "using those of other nodes. If no node has them, deployments that were only applied end, and changed ones go back to the configuration file.";

    private static final int LONGEST_LINE_LOGGED = 100;

    /** The file for all nodes with this port. */
    private final Path common;
    /** The file for this node alone. */
    private final Path own;

    private final String self;
    private final Supplier<Set<String>> members;
    private final FileClaim claim;
    /** All nodes that were in the cluster at a write. */
    private final Set<String> known = new HashSet<>();
    /** Lines that another version of Swell wrote, and can read. */
    private final Set<String> unknownLines = new LinkedHashSet<>();
    /** Renamed files whose entries are in the next write. */
    private final List<Path> merged = new ArrayList<>();

    private Path file;
    private boolean isRead;
    private boolean isDiscarded;

    /**
     * Reads and writes nothing yet.
     *
     * @param file such as {@code node-25520.state}
     * @param host the node's, for the name of a file of its own
     * @param self address of this node
     * @param members addresses of the cluster's present nodes
     */
    SavedState(Path file, String host, String self, Supplier<Set<String>> members) {
        this.common = file;
        this.own = file.resolveSibling(file.getFileName().toString().replace(".state", "")
                + "-"
                + host.replaceAll("[^A-Za-z0-9.-]", "_")
                + ".state");
        this.file = file;
        this.self = self;
        this.members = members;
        this.claim = new FileClaim(file.resolveSibling(file.getFileName() + ".node"), self);
    }

    static SavedState of(Path file, Cluster cluster) {
        return new SavedState(
                file,
                cluster.selfMember().address().getHost().orElse(""),
                cluster.selfMember().address().toString(),
                () -> StreamSupport.stream(cluster.state().getMembers().spliterator(), false)
                        .map(Member::address)
                        .map(Object::toString)
                        .collect(Collectors.toSet()));
    }

    /**
     * Sets aside what this node has saved, and saves nothing more until the process ends: the node's cluster gives up in
     * favour of another one, whose targets, overrides and applied configurations count from now on. The node starts
     * again without saved state, and receives that of the other cluster when it joins.
     *
     * <p>Renames a file or two. Calling it again does nothing, as does calling it on a node that saves no state.
     */
    public static void discard(ActorSystem<?> system) {
        if (Cluster.get(system).selfMember().hasRole(ControllerData.ROLE)) {
            ControllerData.get(system).saved().ifPresent(SavedState::discard);
        }
    }

    private synchronized void discard() {
        if (isDiscarded) {
            return;
        }
        isDiscarded = true;
        List<Path> files = new ArrayList<>(SetAsideFile.all(file, UNREAD));
        if (isRead && Files.exists(file)) {
            files.add(file);
        }
        for (Path each : files) {
            try {
                LOG.warn(
                        "Set aside this node's saved targets, overrides and applied configurations; those of the cluster it joins take precedence. movedTo={}",
                        SetAsideFile.rename(each, "discarded"));
            } catch (IOException e) {
                LOG.error(
                        "Cannot set aside this node's saved state, which may replace later changes of the cluster it joins. Move the file away before the node starts again. file={} why={}",
                        each,
                        e.toString());
            }
        }
    }

    /** The file that is written now. */
    synchronized Path file() {
        return file;
    }

    /** Everything that was saved, in its latest form. */
    synchronized Collection<SavedEntry> read() {
        if (Files.exists(own)) {
            file = own;
        } else if (!claim.take()) {
            LOG.info("Did not read the state file, since another node uses it. file={} node={}", file, claim.holder());
            return List.of();
        }
        Map<String, SavedEntry> latest = new LinkedHashMap<>();
        readFile(latest);
        for (Path aside : SetAsideFile.all(file, UNREAD)) {
            try {
                read(aside, latest);
                merged.add(aside);
                LOG.info("Read saved state that could not be read before. file={}", aside);
            } catch (IOException e) {
                LOG.warn(
                        "Earlier saved state still cannot be read. Check the file's permissions and this node's version, then restart the node. file={} why={}",
                        aside,
                        e.toString());
            }
        }
        if (!unknownLines.isEmpty()) {
            LOG.warn(
                    "Ignored saved entries that this version of Swell cannot read; the file keeps them. Upgrade this node to use them. file={} entries={} first={}",
                    file,
                    unknownLines.size(),
                    ShortText.of(unknownLines.iterator().next(), LONGEST_LINE_LOGGED));
        }
        return latest.values();
    }

    private void readFile(Map<String, SavedEntry> latest) {
        try {
            read(file, latest);
            isRead = true;
            LOG.info(
                    "Restored targets, overrides and learned state. file={} deployments={}",
                    file,
                    latest.values().stream()
                            .filter(entry -> entry.kind() == Kind.TARGET)
                            .count());
        } catch (NoSuchFileException _) {
            isRead = true;
            LOG.info(
                    "This node saves targets and overrides in a new file; swell.cluster.state-folder sets the folder, or null for none. file={}",
                    file.toAbsolutePath());
        } catch (DamagedState e) {
            LOG.warn(
                    "The saved targets, overrides and applied configurations are damaged; " + WITHOUT_THE_FILE
                            + " Repeat swell apply and your overrides. file={} why={} movedTo={}",
                    file,
                    e.getMessage(),
                    setAside("damaged"));
        } catch (LaterState e) {
            LOG.warn(
                    "The saved targets, overrides and applied configurations are of a later version of Swell; "
                            + WITHOUT_THE_FILE
                            + " Start that version again, or repeat swell apply and your overrides. file={} why={} movedTo={}",
                    file,
                    e.getMessage(),
                    setAside(UNREAD));
        } catch (IOException e) {
            LOG.warn(
                    "The saved targets, overrides and applied configurations cannot be read; " + WITHOUT_THE_FILE
                            + " Once the file can be read, start this node again. file={} why={} movedTo={}",
                    file,
                    e.toString(),
                    setAside(UNREAD));
        }
    }

    private void read(Path from, Map<String, SavedEntry> latest) throws IOException {
        for (SavedEntry entry : StateFile.read(from, unknownLines::add)) {
            latest.merge(
                    entry.kind() + " " + entry.name(), entry, (one, other) -> other.time() > one.time() ? other : one);
        }
    }

    private String setAside(String why) {
        try {
            Path aside = SetAsideFile.rename(file, why);
            isRead = true;
            return aside.toString();
        } catch (IOException e) {
            return "nowhere: " + e;
        }
    }

    /**
     * Replaces the file.
     *
     * @return false if another node of the cluster writes it; to be called again later, since that node may end
     */
    synchronized boolean write(Stream<SavedEntry> entries) throws IOException {
        if (isDiscarded) {
            return true;
        }
        if (file.equals(common) && !mayWriteCommonFile()) {
            return false;
        }
        if (!isRead && Files.exists(file)) {
            LOG.info(
                    "Set aside saved state that this node has not read. movedTo={}", SetAsideFile.rename(file, UNREAD));
        }
        isRead = true;
        StateFile.write(file, entries, unknownLines);
        for (Path each : merged) {
            Files.deleteIfExists(each);
        }
        merged.clear();
        return true;
    }

    /** If another cluster uses the common file, this node continues with a file of its own. */
    private boolean mayWriteCommonFile() {
        known.addAll(members.get());
        String holder = claim.holder();
        if (holder.isEmpty() || holder.equals(self) || known.contains(holder)) {
            return claim.take();
        }
        file = own;
        isRead = true;
        LOG.warn(
                "A node of another cluster uses the same state file; this node now has a file of its own. Give each cluster its own swell.cluster.state-folder. file={} node={} ownFile={}",
                common,
                holder,
                own);
        return true;
    }

    /** Lets other nodes use the file. */
    @Override
    public synchronized void close() {
        claim.close();
    }
}
