package io.swell.shared.jackson;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/** Loads the classes of a jar inside Swell's own. It reads a stream, since a URL cannot point into a nested jar. */
final class BundledJar extends ClassLoader {

    private final Map<String, byte[]> files = new HashMap<>();

    BundledJar(String artifact) {
        super("swell-" + artifact, BundledJar.class.getClassLoader());
        String resource = "/META-INF/swell/lib/" + artifact + ".jar";
        InputStream bytes = BundledJar.class.getResourceAsStream(resource);
        if (bytes == null) {
            throw new IllegalStateException("the class path has neither " + artifact + " nor Swell's copy, " + resource
                    + ": keep that file when you merge jars, or add the dependency");
        }
        try (ZipInputStream jar = new ZipInputStream(bytes)) {
            for (ZipEntry entry = jar.getNextEntry(); entry != null; entry = jar.getNextEntry()) {
                files.put(entry.getName(), jar.readAllBytes());
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + resource, e);
        }
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        byte[] code = files.remove(name.replace('.', '/') + ".class");
        return code == null ? super.loadClass(name, resolve) : defineClass(name, code, 0, code.length);
    }
}
