package io.swell.node.management.access;

import io.swell.shared.config.ManagementSettings;
import io.swell.shared.input.PrivateFiles;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Where the nodes of one user keep their {@link LocalToken}s, and where that user's commands find them. A file is named after the address
 * of its endpoint, so a token is found for no other address. The name also has the machine, since machines may share a home.
 */
public final class LocalTokenFiles {

    /** Asking Java for the name of the machine could wait for DNS. */
    private static final Path HOST_NAME = Path.of("/proc/sys/kernel/hostname");

    /** A container has this folder even if all its other files are read-only. */
    private static final String SHARED_MEMORY = "/dev/shm";

    private final List<Path> folders;
    private final String machine;

    /** @param folders a node uses the first that it can write */
    LocalTokenFiles(List<Path> folders, String machine) {
        this.folders = folders;
        this.machine = machine;
    }

    /** The files of the user who runs this process: in the home, or else in a temporary folder. */
    public static LocalTokenFiles ofUser() {
        String own = "swell-tokens-" + inName(System.getProperty("user.name", ""));
        List<Path> folders = new ArrayList<>();
        inside(System.getProperty("user.home", ""), ".swell/tokens").ifPresent(folders::add);
        inside(System.getProperty("java.io.tmpdir", ""), own).ifPresent(folders::add);
        inside(SHARED_MEMORY, own).ifPresent(folders::add);
        return new LocalTokenFiles(folders, machine());
    }

    /** Empty if the place does not exist, like the home of many system users. */
    private static Optional<Path> inside(String place, String folder) {
        try {
            return Optional.of(Path.of(place))
                    .filter(it -> it.isAbsolute() && Files.isDirectory(it))
                    .map(it -> it.resolve(folder));
        } catch (InvalidPathException _) {
            return Optional.empty();
        }
    }

    private static String machine() {
        try {
            return inName(Files.readString(HOST_NAME).strip());
        } catch (IOException _) {
            return "localhost";
        }
    }

    /** The token of the node at a URL; empty if that is no endpoint of this user on this machine. */
    public Optional<String> find(URI url) {
        if (!"http".equalsIgnoreCase(url.getScheme())
                || !ManagementSettings.isLoopback(url.getHost())
                || url.getPort() < 0) {
            return Optional.empty();
        }
        InetSocketAddress endpoint = new InetSocketAddress(url.getHost(), url.getPort());
        if (endpoint.isUnresolved()) {
            return Optional.empty();
        }
        return folders.stream()
                .filter(LocalTokenFiles::isPrivate)
                .map(folder -> folder.resolve(name(endpoint)))
                .max(Comparator.comparingLong(file -> file.toFile().lastModified())) // an older one is of a killed node
                .flatMap(LocalTokenFiles::read);
    }

    private static Optional<String> read(Path file) {
        try {
            return Optional.of(Files.readString(file).strip()).filter(AccessTokens::isLegal);
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /**
     * Saves the token of an endpoint, in place of any earlier one.
     *
     * @throws IOException if no folder can take it; the message says why for each
     */
    Path write(InetSocketAddress endpoint, String token) throws IOException {
        List<String> problems = new ArrayList<>();
        for (Path folder : folders) {
            try {
                return write(folder, name(endpoint), token);
            } catch (IOException e) {
                problems.add(e.toString());
            }
        }
        throw new IOException(String.join("; ", problems));
    }

    private static Path write(Path folder, String name, String token) throws IOException {
        PrivateFiles.createFolder(folder);
        if (!isPrivate(folder)) {
            throw new IOException(folder + " must be a folder of this user alone");
        }
        Path next = folder.resolve(name + ".new");
        PrivateFiles.write(next, List.of(token));
        return Files.move(next, folder.resolve(name), StandardCopyOption.ATOMIC_MOVE);
    }

    /**
     * Whether no other user can have put something into a folder, such as a link to the token of another endpoint. The owner matters only
     * to root: nobody else can enter the closed folder of another user.
     */
    private static boolean isPrivate(Path folder) {
        if (!PrivateFiles.hasPermissions(folder)) {
            return true; // on Windows, the home and the temporary folder are the user's own
        }
        try {
            PosixFileAttributes found =
                    Files.readAttributes(folder, PosixFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
            return found.isDirectory()
                    && PosixFilePermissions.toString(found.permissions()).endsWith("------")
                    && (!"root".equals(System.getProperty("user.name"))
                            || found.owner().getName().equals("root"));
        } catch (IOException _) {
            return false;
        }
    }

    private String name(InetSocketAddress endpoint) {
        return machine + "-" + inName(endpoint.getAddress().getHostAddress()) + "-" + endpoint.getPort();
    }

    private static String inName(String text) {
        return text.replaceAll("[^A-Za-z0-9.-]", "_");
    }
}
