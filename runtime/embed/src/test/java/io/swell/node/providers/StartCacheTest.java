package io.swell.node.providers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import akka.actor.ActorSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.zip.ZipEntry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When a JVM may have a cache. {@code StartCacheIT} makes a real one. */
class StartCacheTest {

    private static final String SWELL = Rehearsal.class.getName().replace('.', '/') + ".class";

    @TempDir
    private Path folder;

    /** @param named the class path in its manifest */
    private String jar(String name, String named, String... files) throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().put(Attributes.Name.CLASS_PATH, named);
        Path path = folder.resolve(name);
        try (var jar = new JarOutputStream(Files.newOutputStream(path), manifest)) {
            for (String file : files) {
                jar.putNextEntry(new ZipEntry(file));
            }
        }
        return Files.setLastModifiedTime(path, FileTime.fromMillis(1_000)).toString();
    }

    private String folderWith(String file) throws IOException {
        Path classes = Files.createDirectories(folder.resolve("classes"));
        Files.writeString(classes.resolve(file), "");
        return classes.toString();
    }

    @Test
    void aFolderMovesBehindTheJarsUnlessItHidesOneOfTheirFiles() throws IOException {
        String swell = jar("swell.jar", "", SWELL, "logback.xml");
        String classes = folderWith("application.conf");
        assertThat(JarsFirst.of(List.of(classes, swell)).whole()).containsExactly(swell, classes);

        folderWith("logback.xml");
        assertThatIOException()
                .isThrownBy(() -> JarsFirst.of(List.of(classes, swell)))
                .withMessageContaining("hides logback.xml");
        assertThat(JarsFirst.of(List.of(swell, classes)).whole()).containsExactly(swell, classes);
    }

    @Test
    void theFingerprintCoversTheContentOfJarsThatOnlyAManifestNames() throws IOException {
        List<String> path = List.of(jar("shop.jar", "swell.jar missing.jar shop.jar"));
        jar("swell.jar", "", SWELL, "version-1");
        String first = JarsFirst.of(path).fingerprint();
        assertThat(JarsFirst.of(path).fingerprint()).isEqualTo(first);

        jar("swell.jar", "", SWELL, "version-2");

        assertThat(JarsFirst.of(path).fingerprint()).isNotEqualTo(first);
    }

    @Test
    void aMergedJarHasNoCacheSinceItsSettingsMayNameTheProgramsCode() throws IOException {
        String merged = jar("all.jar", "", SWELL, ActorSystem.class.getName().replace('.', '/') + ".class");

        assertThatIOException().isThrownBy(() -> JarsFirst.of(List.of(merged))).withMessageContaining("jar of its own");
    }

    private StartCache cacheWith(String option) {
        return new StartCache(
                folder.resolve("cache"), new JavaCommand(List.of(option), List.of(folder + "/swell.jar")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"-javaagent:tracing.jar", "-XX:+UseZGC", "-Xmx40g", "-XX:AOTCache=own.aot", "@options"})
    void aJvmWithOtherOptionsStartsAsUsual(String option) throws IOException {
        String swell = jar("swell.jar", "", SWELL);
        String key = StartCache.key(CacheMaker.of(new JavaCommand(List.of("-Dregion=north"), List.of(swell))));
        Path file =
                CacheFolder.open(folder.resolve("cache")).add(key, Files.writeString(folder.resolve("made"), "code"));

        assertThat(cacheWith("-Dregion=south").command().options())
                .containsExactly("-Dregion=south", "-XX:AOTCache=" + file);
        assertThat(cacheWith("-XX:SharedArchiveFile=swell.jsa").command().options())
                .containsExactly("-XX:AOTCache=" + file);
        assertThat(cacheWith(option).command().options()).containsExactly(option);
    }

    @Test
    void theFolderKeepsFourWholeCaches() throws IOException {
        CacheFolder caches = CacheFolder.open(folder.resolve("cache"));
        for (int i = 1; i <= 4; i++) {
            Path made = Files.writeString(folder.resolve("made"), "code " + i);
            caches.add("key" + i, Files.setLastModifiedTime(made, FileTime.fromMillis(1_000L * i)));
        }
        assertThat(caches.find("key1")).isPresent();

        Path latest = caches.add("key5", Files.writeString(folder.resolve("made"), "code 5"));
        assertThat(caches.find("key2")).as("the least recently used").isEmpty();
        assertThat(caches.find("key1")).isPresent();

        Files.writeString(latest, "code 6");
        assertThat(caches.find("key5")).isEmpty();
        assertThat(latest).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(strings = {"home", "home/swell"})
    void aFolderThatOthersCanChangeIsRefused(String shared) throws IOException {
        Path wanted = folder.resolve("home/swell");
        assertThat(PosixFilePermissions.toString(
                        Files.getPosixFilePermissions(CacheFolder.open(wanted).path())))
                .isEqualTo("rwx------");

        Files.setPosixFilePermissions(folder.resolve(shared), PosixFilePermissions.fromString("rwxrwx---"));

        assertThatIOException()
                .isThrownBy(() -> CacheFolder.open(wanted))
                .withMessageContaining("other users can write");
    }
}
