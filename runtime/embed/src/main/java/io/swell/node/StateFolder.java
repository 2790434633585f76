package io.swell.node;

import io.swell.shared.input.PrivateFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Makes an existing {@code swell.cluster.state-folder} private, since applied configurations may hold passwords. That is needed at each
 * start: Kubernetes opens the files of a volume to the pod's group whenever it mounts the volume.
 */
final class StateFolder {

    /** With those that were set aside, or left by a crash. */
    private static final Pattern OF_SWELL = Pattern.compile("node-.+\\.(state|voters|replicas)(\\..+)?");

    /** The bits setgid and sticky, which mark the volume of a group, or a folder such as {@code /tmp}. */
    private static final int SHARED = 0b011_000_000_000;

    private StateFolder() {}

    /** Restricts Swell's files to their owner, and the folder too unless it has another use. */
    static void restrict(Path folder) {
        if (!PrivateFiles.hasPermissions(folder)) {
            return;
        }
        try (Stream<Path> listed = Files.list(folder)) {
            List<Path> all = listed.toList();
            List<Path> own = all.stream().filter(StateFolder::isOfSwell).toList();
            own.forEach(PrivateFiles::restrict);
            if (own.size() == all.size() && ((int) Files.getAttribute(folder, "unix:mode") & SHARED) == 0) {
                PrivateFiles.restrict(folder);
            }
        } catch (IOException | UncheckedIOException _) {
            // the first write creates the folder, or logs what is wrong with it
        }
    }

    private static boolean isOfSwell(Path file) {
        return OF_SWELL.matcher(file.getFileName().toString()).matches()
                && Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS);
    }
}
