package io.swell.spring.values;

import io.swell.handle.RequestFailure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.time.DateTimeException;
import java.time.format.DateTimeParseException;
import java.util.ConcurrentModificationException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.Label;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;
import org.springframework.core.type.classreading.MetadataReader;
import org.springframework.core.type.classreading.MetadataReaderFactory;
import org.springframework.core.type.classreading.SimpleMetadataReaderFactory;
import org.springframework.stereotype.Component;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Finds the exception classes that a client may throw without a declaration: those in the application's packages, those that its
 * {@code catch} blocks and {@code @ExceptionHandler} methods name, and the common ones of Java and Spring. The set depends only on the
 * application's code, so no class is loaded because a message names it.
 */
final class KnownExceptions {

    private static final Logger LOG = LoggerFactory.getLogger(KnownExceptions.class);

    private static final List<Class<?>> OF_JAVA = List.of(
            RuntimeException.class,
            IllegalArgumentException.class,
            IllegalStateException.class,
            UnsupportedOperationException.class,
            NoSuchElementException.class,
            NullPointerException.class,
            NumberFormatException.class,
            ArithmeticException.class,
            ClassCastException.class,
            IndexOutOfBoundsException.class,
            ArrayIndexOutOfBoundsException.class,
            StringIndexOutOfBoundsException.class,
            ConcurrentModificationException.class,
            SecurityException.class,
            DateTimeException.class,
            DateTimeParseException.class,
            UncheckedIOException.class);

    /** Searched for classes whose names end in {@code Exception}. */
    private static final List<String> LIBRARY_PACKAGES = List.of(
            "org.springframework.dao",
            "org.springframework.jdbc",
            "org.springframework.orm",
            "org.springframework.transaction",
            "org.springframework.data.mapping",
            "org.springframework.data.core",
            "org.springframework.validation",
            "org.springframework.web.server",
            "org.springframework.security.access",
            "org.springframework.security.authentication",
            "org.springframework.security.authorization",
            "org.springframework.security.core",
            "jakarta.validation",
            "jakarta.persistence");

    private static final String HANDLER = "org.springframework.web.bind.annotation.ExceptionHandler";

    private final ConfigurableListableBeanFactory beans;
    private final PathMatchingResourcePatternResolver resources;
    private final MetadataReaderFactory readers;
    private final Map<String, Class<? extends Throwable>> found = new HashMap<>();

    private KnownExceptions(ConfigurableListableBeanFactory beans) {
        this.beans = beans;
        this.resources = new PathMatchingResourcePatternResolver(beans.getBeanClassLoader());
        this.readers = new SimpleMetadataReaderFactory(resources);
    }

    /** @param own classes of deployments and services, whose packages count as the application's */
    static Map<String, Class<? extends Throwable>> of(ConfigurableListableBeanFactory beans, List<Class<?>> own) {
        KnownExceptions search = new KnownExceptions(beans);
        OF_JAVA.forEach(search::add);
        search.add("org.springframework.web.ErrorResponseException");
        LIBRARY_PACKAGES.forEach(name -> search.scan(name, false));
        Set<String> packages =
                new TreeSet<>(AutoConfigurationPackages.has(beans) ? AutoConfigurationPackages.get(beans) : List.of());
        own.forEach(type -> packages.add(type.getPackageName()));
        packages.stream()
                .filter(name -> !name.matches("|java\\..*|io\\.swell\\.(worker|replica)"))
                .filter(name -> packages.stream().noneMatch(outer -> name.startsWith(outer + ".")))
                .forEach(name -> search.scan(name, true));
        search.addHandled();
        return Map.copyOf(search.found);
    }

    private void scan(String packageName, boolean isOfApplication) {
        String files = isOfApplication ? "*.class" : "*Exception.class";
        try {
            for (Resource file : resources.getResources(
                    "classpath*:" + ClassUtils.convertClassNameToResourcePath(packageName) + "/**/" + files)) {
                if (isOfApplication) {
                    addCaught(file);
                }
                MetadataReader reader = readers.getMetadataReader(file);
                String parent = reader.getClassMetadata().getSuperClassName();
                if (parent != null && !parent.matches("java\\.lang\\.(Object|Record|Enum)")) {
                    add(reader.getClassMetadata().getClassName());
                }
            }
        } catch (IOException e) {
            LOG.warn(
                    "Cannot search a package for exceptions; declare those that callers catch. package={}",
                    packageName,
                    e);
        }
    }

    private void addCaught(Resource classFile) throws IOException {
        MethodVisitor catches = new MethodVisitor(SpringAsmInfo.ASM_VERSION) {
            @Override
            public void visitTryCatchBlock(Label start, Label end, Label handler, @Nullable String type) {
                if (type != null) { // null for finally
                    add(ClassUtils.convertResourcePathToClassName(type));
                }
            }
        };
        ClassVisitor methods = new ClassVisitor(SpringAsmInfo.ASM_VERSION) {
            @Override
            public MethodVisitor visitMethod(
                    int access, String name, String descriptor, String signature, String[] exceptions) {
                return catches;
            }
        };
        new ClassReader(classFile.getContentAsByteArray())
                .accept(methods, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
    }

    private void addHandled() {
        for (String name : beans.getBeanDefinitionNames()) {
            if (beans.findAnnotationOnBean(name, Component.class, false) != null) {
                Stream.ofNullable(beans.getType(name, false))
                        .map(ClassUtils::getUserClass)
                        .flatMap(type -> Stream.of(
                                ReflectionUtils.getUniqueDeclaredMethods(type, ReflectionUtils.USER_DECLARED_METHODS)))
                        .forEach(this::addHandled);
            }
        }
    }

    private void addHandled(Method method) {
        MergedAnnotations.from(method).stream(HANDLER)
                .flatMap(handler ->
                        Stream.concat(Stream.of(handler.getClassArray("value")), Stream.of(method.getParameterTypes())))
                .forEach(this::add);
    }

    /** The class is loaded, but not initialized. */
    private void add(String className) {
        try {
            add(Class.forName(className, false, beans.getBeanClassLoader()));
        } catch (ClassNotFoundException | LinkageError _) {
            LOG.trace("A class needs a library that the application lacks. class={}", className);
        }
    }

    /** Swell's own failures describe the call that they end, so one from a nested call must not be mistaken for that. */
    private void add(Class<?> type) {
        if (Exception.class.isAssignableFrom(type) && type != RequestFailure.class) {
            found.put(type.getName(), type.asSubclass(Throwable.class));
        }
    }
}
