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
import java.util.Set;
import java.util.stream.Collectors;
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
 * Finds reactive {@code @Transactional} methods that call a {@code @Transactional} method of a deployment, which would commit by itself.
 * Such a transaction is not bound to a thread, so the call cannot tell. It reads the caller's class file, and follows calls and lambdas
 * within that class.
 */
final class ReactiveTransactions extends ClassVisitor {

    /** A method as a class file names it. */
    private record Target(String owner, String name, String descriptor) {}

    private static final Set<Integer> JOINING = Set.of(
            TransactionDefinition.PROPAGATION_REQUIRED,
            TransactionDefinition.PROPAGATION_SUPPORTS,
            TransactionDefinition.PROPAGATION_MANDATORY,
            TransactionDefinition.PROPAGATION_NESTED);

    private static final Set<Integer> ALWAYS_IN_TRANSACTION = Set.of(
            TransactionDefinition.PROPAGATION_REQUIRED,
            TransactionDefinition.PROPAGATION_REQUIRES_NEW,
            TransactionDefinition.PROPAGATION_MANDATORY,
            TransactionDefinition.PROPAGATION_NESTED);

    private final Class<?> type;
    private final Map<Target, Set<Target>> calls = new HashMap<>();

    private ReactiveTransactions(Class<?> type) {
        super(SpringAsmInfo.ASM_VERSION);
        this.type = type;
    }

    /**
     * A sentence for each such caller of a service.
     *
     * @param implementation the class of the deployment's bean
     */
    static List<String> of(ConfigurableListableBeanFactory beans, Class<?> service, Class<?> implementation) {
        Set<String> joining = Stream.of(service.getMethods())
                .filter(method -> has(JOINING, method, implementation))
                .map(Method::getName)
                .collect(Collectors.toSet());
        return joining.isEmpty()
                ? List.of()
                : Stream.of(beans.getBeanDefinitionNames())
                        .filter(name -> InjectionPoints.of(name, beans).stream()
                                .anyMatch(point -> service.equals(
                                        InjectionPoints.typeOf(point).toClass())))
                        .map(name -> beans.getType(name, false))
                        .filter(Objects::nonNull)
                        .map(ClassUtils::getUserClass)
                        .distinct()
                        .flatMap(type -> new ReactiveTransactions(type).callersOf(service, joining))
                        .distinct()
                        .sorted()
                        .map(caller -> caller + ": calls " + service.getSimpleName()
                                + " within a reactive transaction, which it cannot join; call it outside the transaction, or"
                                + " annotate its method with @Transactional(propagation = REQUIRES_NEW)")
                        .toList();
    }

    private static boolean has(Set<Integer> propagations, Method method, Class<?> type) {
        TransactionDefinition attribute =
                new AnnotationTransactionAttributeSource(false).getTransactionAttribute(method, type);
        return attribute != null && propagations.contains(attribute.getPropagationBehavior());
    }

    private Stream<String> callersOf(Class<?> service, Set<String> called) {
        List<Method> transactional = Stream.of(type.getDeclaredMethods())
                .filter(method -> !method.isSynthetic() && !Modifier.isPrivate(method.getModifiers()))
                .filter(method -> isReactive(method) && has(ALWAYS_IN_TRANSACTION, method, type))
                .toList();
        if (transactional.isEmpty() || !readClassFile()) {
            return Stream.empty();
        }
        return transactional.stream()
                .filter(method -> reachedFrom(method).stream()
                        .anyMatch(target ->
                                target.owner.equals(Type.getInternalName(service)) && called.contains(target.name)))
                .map(method -> type.getSimpleName() + "." + method.getName());
    }

    private static boolean isReactive(Method method) {
        return method.getReturnType().getName().matches("reactor\\.core\\..*|org\\.reactivestreams\\.Publisher");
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

    private Set<Target> reachedFrom(Method method) {
        Set<Target> reached = new HashSet<>();
        Deque<Target> open = new ArrayDeque<>();
        open.add(new Target(Type.getInternalName(type), method.getName(), Type.getMethodDescriptor(method)));
        while (!open.isEmpty()) {
            calls.getOrDefault(open.pop(), Set.of()).stream()
                    .filter(reached::add)
                    .forEach(open::add);
        }
        return reached;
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
