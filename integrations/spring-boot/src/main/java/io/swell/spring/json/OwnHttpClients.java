package io.swell.spring.json;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.Opcodes;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;
import org.springframework.util.ClassUtils;

/** Finds the application's classes that create an HTTP client without Spring Boot. Such a client chooses its JSON library by itself. */
final class OwnHttpClients extends ClassVisitor {

    private static final String TEMPLATE = "org/springframework/web/client/RestTemplate";
    private static final String CLIENT = "org/springframework/web/client/RestClient";

    private boolean isFound;

    private OwnHttpClients() {
        super(SpringAsmInfo.ASM_VERSION);
    }

    /** Searches the packages of the application's sources, and names each class as "the HTTP client in ...". */
    static Set<String> in(Set<Object> sources, @Nullable ClassLoader classes) {
        Set<String> found = new TreeSet<>();
        try {
            for (Object source : sources) {
                if (source instanceof Class<?> type && !type.getPackageName().isEmpty()) {
                    String files = "classpath*:" + ClassUtils.classPackageAsResourcePath(type) + "/**/*.class";
                    for (Resource file : new PathMatchingResourcePatternResolver(classes).getResources(files)) {
                        ClassReader reader = new ClassReader(file.getContentAsByteArray());
                        OwnHttpClients search = new OwnHttpClients();
                        reader.accept(search, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
                        if (search.isFound) {
                            found.add("the HTTP client in "
                                    + reader.getClassName().replace('/', '.'));
                        }
                    }
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return found;
    }

    @Override
    public MethodVisitor visitMethod(
            int access, String name, String descriptor, @Nullable String signature, String @Nullable [] exceptions) {
        return new MethodVisitor(SpringAsmInfo.ASM_VERSION) {
            @Override
            public void visitMethodInsn(int opcode, String owner, String called, String types, boolean isInterface) {
                boolean creates = (owner.equals(TEMPLATE) && called.equals("<init>"))
                        || (owner.equals(CLIENT) && opcode == Opcodes.INVOKESTATIC);
                boolean getsConverters = types.matches("\\(L(java/util/List|java/lang/Iterable|" + TEMPLATE + ");.*");
                isFound |= creates && !getsConverters;
            }
        };
    }
}
