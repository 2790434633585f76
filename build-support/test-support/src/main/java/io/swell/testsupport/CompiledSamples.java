package io.swell.testsupport;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Classes that Kotlin, Scala or Lombok has generated, for tests with the classes that applications have. Their sources are in
 * {@code src/test/samples/NAME}, outside the build, whose strict checks do not apply to them. They may use the tests' class path.
 *
 * <p>The module needs the test dependencies {@code kotlin-compiler-embeddable} for {@code .kt} files and {@code lombok} for {@code
 * .java} files. Kotlin's compiler takes several seconds, so the classes stay in {@code target/samples} until a source changes.
 *
 * @param folder of the class files
 * @param loader of these classes, below that of the tests
 */
public record CompiledSamples(Path folder, ClassLoader loader) {

    private static final String SCALA_3 = "dotty.tools.dotc.Main";
    private static final Duration PATIENCE = Duration.ofMinutes(10);
    private static final Map<String, CompiledSamples> LOADED = new ConcurrentHashMap<>();

    /** Compiles {@code src/test/samples/NAME} of the module whose tests run. Its Java files may use its Kotlin classes. */
    public static CompiledSamples of(String name) {
        return of(name, 2);
    }

    /** The same with {@code scala-compiler} or {@code scala3-compiler_3}. Scala 2 leaves out the files that end in {@code 3.scala}. */
    public static CompiledSamples of(String name, int scalaVersion) {
        return LOADED.computeIfAbsent(name + scalaVersion, it -> {
            try {
                Path folder = compiled(name, scalaVersion);
                URL[] urls = {folder.toUri().toURL()};
                return new CompiledSamples(folder, new URLClassLoader(urls, CompiledSamples.class.getClassLoader()));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    /** The class with this binary name. */
    public Class<?> load(String name) {
        try {
            return loader.loadClass(name);
        } catch (ClassNotFoundException e) {
            throw new AssertionError(name + " is not in " + folder, e);
        }
    }

    /** Calls the public constructor without parameters, of a class that extends or implements a type of the test. */
    public <T> T create(String name, Class<T> type) {
        try {
            return type.cast(load(name).getConstructor().newInstance());
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("cannot create " + name, e);
        }
    }

    private static Path compiled(String name, int scalaVersion) throws IOException {
        List<String> sources;
        try (Stream<Path> files = Files.walk(Path.of("src/test/samples", name))) {
            sources = files.filter(Files::isRegularFile)
                    .map(Path::toString)
                    .filter(it -> scalaVersion == 3 || !it.endsWith("3.scala"))
                    .sorted()
                    .toList();
        }
        List<String> kotlin = sources.stream().filter(it -> it.endsWith(".kt")).toList();
        List<String> java = sources.stream().filter(it -> it.endsWith(".java")).toList();
        Path folder = Path.of("target/samples", name + "-" + scalaVersion + "-" + fingerprint(sources))
                .toAbsolutePath();
        if (Files.exists(folder)) {
            return folder;
        }
        Path draft = Files.createTempDirectory(Files.createDirectories(folder.getParent()), "draft");
        if (!kotlin.isEmpty()) {
            List<String> options = List.of("-no-stdlib", "-no-reflect", "-java-parameters", "-jvm-target", "25");
            run("org.jetbrains.kotlin.cli.jvm.K2JVMCompiler", options, draft, kotlin);
        }
        List<String> scala =
                sources.stream().filter(it -> it.endsWith(".scala")).toList();
        if (!scala.isEmpty()) {
            run(scalaVersion == 3 ? SCALA_3 : "scala.tools.nsc.Main", List.of("-nowarn"), draft, scala);
        }
        if (!java.isEmpty()) {
            List<String> options = List.of("--release", "25", "-parameters", "-processorpath", jarsWith("lombok"));
            run("com.sun.tools.javac.Main", options, draft, java);
        }
        // Another JVM of the same build may have been faster.
        assertThat(draft.toFile().renameTo(folder.toFile()) || Files.exists(folder))
                .as("%s is renamed", draft)
                .isTrue();
        return folder;
    }

    private static UUID fingerprint(List<String> sources) throws IOException {
        StringBuilder all = new StringBuilder(jarsWith("kotlin-compiler") + jarsWith("lombok") + jarsWith("scala"));
        for (String source : sources) {
            all.append(source).append(Files.readString(Path.of(source)));
        }
        return UUID.nameUUIDFromBytes(all.toString().getBytes(StandardCharsets.UTF_8));
    }

    private static String jarsWith(String prefix) {
        return String.join(
                File.pathSeparator,
                Stream.of(ForkedJvmCommand.testsClassPath().split(File.pathSeparator, -1))
                        .filter(it -> new File(it).getName().startsWith(prefix))
                        .toList());
    }

    private static void run(String compiler, List<String> options, Path output, List<String> sources) {
        String classPath = ForkedJvmCommand.testsClassPath() + File.pathSeparator + output;
        List<String> arguments = new ArrayList<>(options);
        arguments.addAll(List.of("-classpath", classPath, "-d", output.toString()));
        arguments.addAll(sources);
        // The two compilers for Scala have different versions of the same classes of ASM.
        String ownPath = compiler.equals(SCALA_3) ? jarsWith("scala-asm") + File.pathSeparator + classPath : classPath;
        try (ForkedJvm jvm = new ForkedJvmCommand(compiler, arguments)
                .classPath(ownPath)
                .jvmFlags("-Xmx768m")
                .start("compiler")) {
            assertThat(jvm.awaitExit(PATIENCE)).as(jvm::tail).isZero();
        }
    }
}
