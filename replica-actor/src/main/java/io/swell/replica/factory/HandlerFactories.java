package io.swell.replica.factory;

import io.swell.replica.ReplicaContext;
import io.swell.replica.RequestHandler;
import io.swell.replica.RequestHandlerFactory;
import io.swell.replica.host.HostedEntry;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.HostCommand.NeededHandler;
import io.swell.shared.protocol.hosts.RegisteredHandlers;
import io.swell.shared.protocol.payload.PayloadFormat;
import io.swell.shared.text.ShortText;
import java.lang.reflect.Type;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Creates the handlers of replicas: by the factory that was registered in code, or else by the configured class.
 * Thread-safe.
 */
public final class HandlerFactories {

    private final Set<DeploymentId> servers = ConcurrentHashMap.newKeySet();
    private final Map<DeploymentId, RequestHandlerFactory> registered = new ConcurrentHashMap<>();
    private final Map<DeploymentId, Set<HandlerTypes>> typesOfHandles = new ConcurrentHashMap<>();
    private final Set<DeploymentId> offered = ConcurrentHashMap.newKeySet();
    private final ClassAdapter adapter;
    private final ClassLoader classLoader;
    private volatile Runnable onOffer = () -> {};

    /** @param classLoader for the configured classes */
    public HandlerFactories(ClassLoader classLoader) {
        this(classLoader, ClassAdapter.NONE);
    }

    /** With an adapter for configured classes that are neither handlers nor factories. */
    public HandlerFactories(ClassLoader classLoader, ClassAdapter adapter) {
        this.classLoader = classLoader;
        this.adapter = adapter;
    }

    /** Why this class cannot be a handler; empty if it seems usable. Calls no constructor. */
    public static Optional<String> problemOf(String handlerClass, ClassLoader classLoader, ClassAdapter adapter) {
        try {
            HandlerClass.load(handlerClass.strip(), classLoader, adapter);
            return Optional.empty();
        } catch (HandlerUnusableException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /**
     * Problems that keep replicas from starting in this process, by version of their spec; empty for none known. Runs
     * no constructor.
     */
    public Map<String, String> problemsOf(List<NeededHandler> handlers) {
        Map<String, String> problems = new HashMap<>();
        handlers.forEach(needed -> problems.put(
                needed.version(),
                ShortText.of(problemOf(needed.deployment(), needed.handler()), HostedEntry.LONGEST_DETAIL)));
        return problems;
    }

    /** Empty without a configured class, since a factory may be registered later. */
    private String problemOf(DeploymentId deployment, String handlerClass) {
        return registered.containsKey(deployment) || handlerClass.isBlank()
                ? ""
                : problemOf(handlerClass, classLoader, adapter).orElse("");
    }

    /** Registers a factory for new replicas of this deployment in this process. It overrides the configured class. */
    public HandlerFactories register(DeploymentId deployment, RequestHandlerFactory factory) {
        registered.put(deployment, factory);
        offer(deployment);
        return this;
    }

    /** The same for a server, whose replica runs no user code and gets no calls. The controller hears of it at {@link #offer}. */
    public void registerServer(DeploymentId deployment, RequestHandlerFactory factory) {
        servers.add(deployment);
        registered.put(deployment, factory);
    }

    /** Lets the controller place replicas of this deployment here. */
    public void offer(DeploymentId deployment) {
        if (offered.add(deployment)) {
            onOffer.run();
        }
    }

    public RegisteredHandlers offered() {
        return RegisteredHandlers.of(offered);
    }

    /** Sets the listener for changes of {@link #offered}. It may run on any thread. */
    public void onOffer(Runnable listener) {
        onOffer = listener;
    }

    public boolean isServer(DeploymentId deployment) {
        return servers.contains(deployment);
    }

    /** The deployments that have a registered factory, now and later. */
    public Set<DeploymentId> registered() {
        return Collections.unmodifiableSet(registered.keySet());
    }

    /** Notes the types of a handle in this process. They are used for a registered handler that declares none, such as a lambda. */
    public void noteHandle(DeploymentId deployment, Type request, Type response) {
        if (registered.containsKey(deployment) && request != Object.class) {
            typesOfHandles
                    .computeIfAbsent(deployment, id -> ConcurrentHashMap.newKeySet())
                    .add(new HandlerTypes(request, response));
        }
    }

    /** The factory that is registered for a deployment. */
    public Optional<RequestHandlerFactory> registered(DeploymentId deployment) {
        return Optional.ofNullable(registered.get(deployment));
    }

    /** What the adapter makes of a configured class; empty for other classes, and those that cannot be used. */
    public Optional<RequestHandlerFactory> adapted(String handlerClass) {
        try {
            return HandlerClass.load(handlerClass.strip(), classLoader, adapter).adapted();
        } catch (HandlerUnusableException _) {
            return Optional.empty();
        }
    }

    /**
     * Lets a process that may run no replica accept the types that the deployment's handler declares, as far as it has its code.
     *
     * @param handlerClass blank for none
     * @return whether it found such a handler
     */
    public boolean declareTypes(DeploymentId deployment, String handlerClass, PayloadFormat format) {
        RequestHandlerFactory factory = registered.get(deployment);
        Optional<Class<?>> named = factoryClass(deployment, handlerClass);
        List<HandlerTypes> found = Stream.of(
                        named.flatMap(HandlerTypes::ofFactory).stream(),
                        named.filter(RequestHandler.class::isAssignableFrom).flatMap(HandlerTypes::of).stream(),
                        Stream.ofNullable(factory)
                                .flatMap(it -> HandlersInCode.of(it).stream())
                                .flatMap(it -> HandlerTypes.of(it).stream()))
                .flatMap(it -> it)
                .toList();
        found.forEach(types -> format.declare(types.response()));
        return !found.isEmpty();
    }

    /** The types that the deployment's handler class or factory class declares, if this process has it. Creates no handler. */
    public Optional<HandlerTypes> declaredTypes(DeploymentId deployment, String handlerClass) {
        return factoryClass(deployment, handlerClass)
                .flatMap(type -> RequestHandler.class.isAssignableFrom(type)
                        ? HandlerTypes.of(type)
                        : HandlerTypes.ofFactory(type));
    }

    /** The types that the handler declares, or else its factory, or else all its handles in this process. */
    public Optional<HandlerTypes> typesOf(DeploymentId deployment, String handlerClass, RequestHandler<?, ?> handler) {
        Set<HandlerTypes> ofHandles = typesOfHandles.getOrDefault(deployment, Set.of());
        return HandlerTypes.ofInstance(handler)
                .or(() -> factoryClass(deployment, handlerClass).flatMap(HandlerTypes::ofFactory))
                .or(() -> ofHandles.size() == 1 ? ofHandles.stream().findAny() : Optional.empty());
    }

    private Optional<Class<?>> factoryClass(DeploymentId deployment, String handlerClass) {
        RequestHandlerFactory factory = registered.get(deployment);
        try {
            return Optional.of(factory != null ? factory.getClass() : classLoader.loadClass(handlerClass.strip()));
        } catch (ClassNotFoundException | LinkageError _) {
            return Optional.empty();
        }
    }

    /**
     * Creates the handler of a new replica. Calls user code.
     *
     * @param handlerClass configured class; blank for none
     * @throws HandlerUnusableException with a message for the author of the configuration
     */
    public RequestHandler<?, ?> create(String handlerClass, ReplicaContext context) throws HandlerUnusableException {
        RequestHandler<?, ?> handler = instantiate(handlerClass, context);
        if (isServer(context.replica().deployment())) {
            return handler; // the format would load some hundred classes
        }
        PayloadFormat format = PayloadFormat.get(context.system());
        format.declareParameters(handler.getClass(), RequestHandler.class);
        typesOf(context.replica().deployment(), handlerClass, handler).ifPresent(types -> {
            format.declare(types.request());
            format.declare(types.response());
        });
        return handler;
    }

    private RequestHandler<?, ?> instantiate(String handlerClass, ReplicaContext context)
            throws HandlerUnusableException {
        DeploymentId deployment = context.replica().deployment();
        RequestHandlerFactory factory = registered.get(deployment);
        if (factory != null) {
            return create(factory, "the factory registered for deployment " + deployment, context);
        }
        if (handlerClass.isBlank()) {
            throw new HandlerUnusableException("deployment " + deployment + " names no handler class (key handler), and"
                    + " no factory is registered for it in this process");
        }
        HandlerClass named = HandlerClass.load(handlerClass.strip(), classLoader, adapter);
        return create(named, "handler " + handlerClass.strip(), context);
    }

    private static RequestHandler<?, ?> create(RequestHandlerFactory factory, String name, ReplicaContext context)
            throws HandlerUnusableException {
        RequestHandler<?, ?> handler;
        try {
            handler = factory.create(context);
        } catch (HandlerUnusableException e) {
            throw e;
        } catch (Throwable e) {
            throw new HandlerUnusableException(name + " could not be created", e);
        }
        if (handler == null) {
            throw new HandlerUnusableException(name + " created null instead of a RequestHandler");
        }
        return handler;
    }
}
