package io.swell.service.client;

import io.swell.handle.DeploymentHandle;
import io.swell.replica.factory.HandlerFactories;
import io.swell.service.ServiceDescription;
import io.swell.service.running.ServiceHandlers;
import io.swell.service.running.ServiceSchemas;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.json.PayloadJson;
import io.swell.shared.protocol.service.JsonDescription;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;

/** The interfaces of the services that one process knows. Thread-safe. */
public final class KnownServices {

    /** @param id the object that its handle has */
    private record Client(DeploymentId id, ServiceDescription<?> service) {}

    private final HandlerFactories factories;
    private final Map<DeploymentId, Client> ofClients = new ConcurrentHashMap<>();

    /** A removed deployment may be added again, so its entry lasts as long as its latest client. */
    private final Map<DeploymentId, ServiceDescription<?>> ofRemoved = Collections.synchronizedMap(new WeakHashMap<>());

    private final Map<String, Optional<ServiceDescription<?>>> ofClasses = new ConcurrentHashMap<>();

    public KnownServices(HandlerFactories factories) {
        this.factories = factories;
    }

    public void noteClient(DeploymentHandle<?, ?> handle, ServiceDescription<?> service) {
        ofClients.put(handle.deployment(), new Client(handle.deployment(), service));
        ofRemoved.remove(handle.deployment());
    }

    public void forget(DeploymentId removed) {
        Client client = ofClients.remove(removed);
        if (client != null) {
            ofRemoved.put(client.id(), client.service());
        }
    }

    /**
     * The interface that is registered in this process, or else that of a client, or else that of the configured class.
     *
     * @param handlerClass blank for none
     */
    public Optional<ServiceDescription<?>> of(DeploymentId deployment, String handlerClass) {
        return factories
                .registered(deployment)
                .flatMap(KnownServices::descriptionOf)
                .or(() -> Optional.ofNullable(ofClients.get(deployment)).map(Client::service))
                .or(() -> Optional.ofNullable(ofRemoved.get(deployment)))
                .or(() -> ofClasses.computeIfAbsent(
                        handlerClass, name -> factories.adapted(name).flatMap(KnownServices::descriptionOf)));
    }

    /** The JSON of a service or a handler, if this process has its types. */
    public Optional<JsonDescription> inJson(DeploymentId deployment, String handlerClass, PayloadJson json) {
        return of(deployment, handlerClass)
                .map(service -> ServiceSchemas.of(service.methods(), json))
                .or(() -> factories.declaredTypes(deployment, handlerClass).map(types -> types.describe(json)));
    }

    private static Optional<ServiceDescription<?>> descriptionOf(Object factory) {
        return factory instanceof ServiceHandlers<?> service ? Optional.of(service.description()) : Optional.empty();
    }
}
