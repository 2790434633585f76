package io.swell.cli.doctor;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.MethodRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.ProviderNotFoundException;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Inspects a program's compiled classes to find out whether Swell or the program creates the actor system. Its configuration file does
 * not tell.
 */
final class NodeStarts {

    /** Descriptors of {@code Swell.node()} and {@code Swell.node(Config)}, as the class file of a caller has them. */
    private static final List<String> WITHOUT_SYSTEM =
            List.of("()Lio/swell/NodeBuilder;", "(Lcom/typesafe/config/Config;)Lio/swell/NodeBuilder;");

    private NodeStarts() {}

    /** @param entry a folder or jar of the class path; one that cannot be read has no such call */
    static boolean withoutSystem(Path entry) {
        try {
            if (Files.isDirectory(entry)) {
                return isBelow(entry);
            }
            try (FileSystem jar = FileSystems.newFileSystem(entry)) {
                return isBelow(jar.getPath("/"));
            }
        } catch (IOException | ProviderNotFoundException _) {
            return false;
        }
    }

    private static boolean isBelow(Path root) throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            for (Iterator<Path> each = files.iterator(); each.hasNext(); ) {
                Path file = each.next();
                if (mayStartNode(root.relativize(file)) && startsNode(file)) {
                    return true;
                }
            }
            return false;
        }
    }

    private static boolean startsNode(Path file) throws IOException {
        try {
            for (PoolEntry entry : ClassFile.of().parse(file).constantPool()) {
                if (entry instanceof MethodRefEntry call
                        && WITHOUT_SYSTEM.contains(call.type().stringValue())) {
                    return true;
                }
            }
            return false;
        } catch (IllegalArgumentException damagedOrForNewerJava) {
            return false;
        }
    }

    /** Of Swell's own classes, only those for Spring start a node for the program. */
    private static boolean mayStartNode(Path file) {
        return file.toString().endsWith(".class")
                && (!file.startsWith("io/swell") || file.startsWith("io/swell/spring"));
    }
}
