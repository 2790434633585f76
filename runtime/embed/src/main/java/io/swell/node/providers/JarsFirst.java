package io.swell.node.providers;

import akka.actor.ActorSystem;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import org.jspecify.annotations.Nullable;

/** A class path with its folders moved behind its jars, as an AOT cache demands. It finds the same files as the original. */
final class JarsFirst {

    private final List<String> jars = new ArrayList<>();
    private final List<String> folders = new ArrayList<>();

    /** Also those that a manifest names. */
    private final Set<Path> allJars = new LinkedHashSet<>();

    /** The names at the top of the folders. Only a jar's files under these can be hidden. */
    private final Set<String> tops = new HashSet<>();

    private boolean hasSwell;

    private JarsFirst() {}

    /** @throws IOException with the reason why this class path can have no cache */
    static JarsFirst of(Collection<String> classPath) throws IOException {
        JarsFirst sorted = new JarsFirst();
        for (String entry : classPath) {
            File file = new File(entry).getAbsoluteFile();
            if (file.isFile()) {
                sorted.jars.add(file.getPath());
                sorted.read(file.toPath());
            } else {
                sorted.folders.add(file.getPath());
                Optional.ofNullable(file.list()).ifPresent(names -> sorted.tops.addAll(List.of(names)));
            }
        }
        if (!sorted.hasSwell) {
            throw new IOException("Swell is not a jar of its own on the class path");
        }
        return sorted;
    }

    private void read(Path path) throws IOException {
        if (Files.isDirectory(path)) {
            throw new IOException("a manifest names the folder " + path);
        } else if (!Files.exists(path) || !allJars.add(path)) {
            return;
        }
        try (JarFile jar = new JarFile(path.toFile(), /* verify= */ false)) {
            hasSwell |= has(jar, Rehearsal.class) && !has(jar, ActorSystem.class);
            Optional<String> hidden = tops.isEmpty()
                    ? Optional.empty()
                    : jar.stream()
                            .map(ZipEntry::getName)
                            .filter(this::isInFolder)
                            .findAny();
            if (hidden.isPresent()) {
                throw new IOException("a folder on the class path hides " + hidden.get() + " of " + path);
            }
            for (Path named : namedBy(jar.getManifest(), path)) {
                read(named);
            }
        }
    }

    private static boolean has(JarFile jar, Class<?> type) {
        return jar.getEntry(type.getName().replace('.', '/') + ".class") != null;
    }

    private boolean isInFolder(String name) {
        return tops.contains(name.split("/", 2)[0]) && folders.stream().anyMatch(it -> new File(it, name).isFile());
    }

    private static List<Path> namedBy(@Nullable Manifest manifest, Path jar) throws IOException {
        String names = manifest == null ? null : manifest.getMainAttributes().getValue(Attributes.Name.CLASS_PATH);
        if (names == null || names.isBlank()) {
            return List.of();
        }
        URI base = jar.toRealPath().toUri();
        try {
            return Stream.of(names.strip().split("\\s+"))
                    .map(base::resolve)
                    .map(Path::of)
                    .toList();
        } catch (RuntimeException e) {
            throw new IOException("the manifest of " + jar + " names something else than files", e);
        }
    }

    List<String> jars() {
        return jars;
    }

    List<String> whole() {
        return Stream.concat(jars.stream(), folders.stream()).toList();
    }

    /** With those that manifests name. */
    Set<Path> allJars() {
        return allJars;
    }

    /** Differs if any jar does. It covers their content, since reproducible builds give each version of a jar the same time. */
    String fingerprint() throws IOException {
        StringBuilder all = new StringBuilder(jars.toString());
        for (Path jar : allJars) {
            all.append(List.of(jar, Files.size(jar), Files.getLastModifiedTime(jar), CacheFolder.checksum(jar)));
        }
        return all.toString();
    }
}
