package io.swell.spring.checks;

import io.swell.spring.beans.InjectionPoints;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.Handle;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.asm.Type;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;
import org.springframework.util.ClassUtils;

/**
 * Finds the {@code @Transactional} methods of beans that call a deployment, so that the start names them before any of them runs. It
 * reads the class file, and follows calls and lambdas within the class. A call through another class is noticed only when it is made.
 */
final class TransactionalCallers extends ClassVisitor {

    /** A method as a class file names it. */
    private record Target(String owner, String name, String descriptor) {}

    private static final Set<Integer> ALWAYS_IN_TRANSACTION = Set.of(
            TransactionDefinition.PROPAGATION_REQUIRED,
            TransactionDefinition.PROPAGATION_REQUIRES_NEW,
            TransactionDefinition.PROPAGATION_MANDATORY,
            TransactionDefinition.PROPAGATION_NESTED);

    private final Class<?> type;
    private final Map<Target, Set<Target>> calls = new HashMap<>();

    private TransactionalCallers(Class<?> type) {
        super(SpringAsmInfo.ASM_VERSION);
        this.type = type;
    }

    /** One sentence about all such callers of a service; empty if it has none. */
    static Optional<String> of(ConfigurableListableBeanFactory beans, Class<?> service) {
        List<String> callers = Stream.of(beans.getBeanDefinitionNames())
                .filter(name -> InjectionPoints.of(name, beans).stream()
                        .anyMatch(point ->
                                service.equals(InjectionPoints.typeOf(point).toClass())))
                .map(name -> beans.getType(name, false))
                .filter(Objects::nonNull)
                .map(ClassUtils::getUserClass)
                .distinct()
                .flatMap(type -> new TransactionalCallers(type).describe(service))
                .distinct()
                .sorted()
                .toList();
        return callers.isEmpty()
                ? Optional.empty()
                : Optional.of(service.getSimpleName() + " cannot join the transaction of " + BeanAdvice.some(callers)
                        + "; call it outside the transaction, or insert a job within it");
    }

    private Stream<String> describe(Class<?> service) {
        AnnotationTransactionAttributeSource attributes = new AnnotationTransactionAttributeSource(false);
        List<Method> transactional = Stream.of(type.getDeclaredMethods())
                .filter(method -> !method.isSynthetic() && !Modifier.isPrivate(method.getModifiers()))
                .filter(method -> {
                    TransactionDefinition attribute = attributes.getTransactionAttribute(method, type);
                    return attribute != null && ALWAYS_IN_TRANSACTION.contains(attribute.getPropagationBehavior());
                })
                .toList();
        if (transactional.isEmpty() || !readClassFile()) {
            return Stream.empty();
        }
        return transactional.stream()
                .filter(method -> reaches(method, service))
                .map(method -> type.getSimpleName() + "." + method.getName());
    }

    /** False for a generated class. */
    private boolean readClassFile() {
        try (InputStream file = type.getResourceAsStream(ClassUtils.getClassFileName(type))) {
            if (file != null) {
                new ClassReader(file).accept(this, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
            }
            return file != null;
        } catch (IOException | IllegalArgumentException _) {
            return false;
        }
    }

    private boolean reaches(Method method, Class<?> service) {
        Set<Target> reached = new HashSet<>();
        Deque<Target> open = new ArrayDeque<>();
        open.add(new Target(Type.getInternalName(type), method.getName(), Type.getMethodDescriptor(method)));
        while (!open.isEmpty()) {
            calls.getOrDefault(open.pop(), Set.of()).stream()
                    .filter(reached::add)
                    .forEach(open::add);
        }
        return reached.stream().anyMatch(target -> target.owner.equals(Type.getInternalName(service)));
    }

    @Override
    public MethodVisitor visitMethod(
            int access, String name, String descriptor, @Nullable String signature, String @Nullable [] exceptions) {
        Set<Target> targets = new HashSet<>();
        calls.put(new Target(Type.getInternalName(type), name, descriptor), targets);
        return new MethodVisitor(SpringAsmInfo.ASM_VERSION) {
            @Override
            public void visitMethodInsn(int opcode, String owner, String called, String types, boolean isInterface) {
                targets.add(new Target(owner, called, types));
            }

            @Override
            public void visitInvokeDynamicInsn(String called, String types, Handle bootstrap, Object... arguments) {
                for (Object argument : arguments) {
                    if (argument instanceof Handle lambda) {
                        targets.add(new Target(lambda.getOwner(), lambda.getName(), lambda.getDesc()));
                    }
                }
            }
        };
    }
}
