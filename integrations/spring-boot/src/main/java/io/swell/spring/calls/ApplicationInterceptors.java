package io.swell.spring.calls;

import io.micrometer.observation.ObservationRegistry;
import io.swell.handle.CallInterceptor;
import io.swell.handle.OutgoingCall;
import io.swell.replica.IncomingRequest;
import io.swell.replica.RequestInterceptor;
import io.swell.spring.beans.DeploymentBean;
import io.swell.spring.beans.ReplicaInstances;
import io.swell.spring.settings.SpringSettings;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.AbstractApplicationContext;
import org.springframework.util.ClassUtils;

/**
 * Runs the starter's interceptors, and then the application's beans that are interceptors. They are looked up after the node has
 * started, so that such a bean can inject a client. Thread-safe.
 */
public final class ApplicationInterceptors implements CallInterceptor, RequestInterceptor {

    private record Chains(List<CallInterceptor> ofCalls, List<RequestInterceptor> ofRequests) {
        <T extends CallInterceptor & RequestInterceptor> void add(T both) {
            ofCalls.add(both);
            ofRequests.add(both);
        }
    }

    private static final Logger LOG = LoggerFactory.getLogger(ApplicationInterceptors.class);

    private static final String TRANSACTIONS = "org.springframework.transaction.TransactionDefinition";

    private final ConfigurableListableBeanFactory beans;
    private final SpringSettings settings;
    private final ReplicaInstances instances;

    /** It creates the singletons, so it must not wait for a replica. Other callers, as at the HTTP port, may. */
    private final long startingThread = Thread.currentThread().threadId();

    /** The application's deployments that were not called too early. */
    private final Set<String> notWarned = ConcurrentHashMap.newKeySet();

    private volatile @Nullable Chains chains;

    /** Create it on the thread that starts the context. */
    public ApplicationInterceptors(
            ConfigurableApplicationContext context,
            SpringSettings settings,
            Collection<DeploymentBean> deployments,
            ReplicaInstances instances) {
        this.beans = context.getBeanFactory();
        this.settings = settings;
        this.instances = instances;
        deployments.forEach(bean -> notWarned.add(bean.deployment()));
        if (!deployments.isEmpty() && isPresent(TRANSACTIONS) && context instanceof AbstractApplicationContext own) {
            context.addApplicationListener(new AbsentTransaction.Events(own));
        }
    }

    /** Call it when all singletons exist. */
    public void findAll() {
        chains = find();
    }

    /** A call while the context starts gets the beans that can exist by then. */
    private Chains chains() {
        Chains found = chains;
        return found == null ? find() : found;
    }

    private Chains find() {
        Chains found = new Chains(new ArrayList<>(), new ArrayList<>());
        if (isPresent(TRANSACTIONS)) {
            found.add(new TransactionGuard(settings.callsInTransactions(), beans, instances::classOf));
        }
        // Before observations, so that their ids replace the caller's in the logging context.
        if (settings.propagatesMdc()) {
            found.add(new MdcPropagation());
        }
        if (settings.propagatesLocale()) {
            found.add(new LocalePropagation());
        }
        if (settings.propagatesUser().orElse(true)
                && isPresent("org.springframework.security.core.context.SecurityContextHolder")) {
            found.add(new UserPropagation(settings.propagatesUser().isPresent(), beans));
        }
        if (isPresent("io.micrometer.observation.ObservationRegistry")) {
            beans.getBeanProvider(ObservationRegistry.class).ifUnique(it -> found.add(new CallObservations(it)));
        }
        beans.getBeanProvider(CallInterceptor.class).orderedStream().forEach(found.ofCalls::add);
        beans.getBeanProvider(RequestInterceptor.class).orderedStream().forEach(found.ofRequests::add);
        return found;
    }

    private static boolean isPresent(String type) {
        return ClassUtils.isPresent(type, ApplicationInterceptors.class.getClassLoader());
    }

    @Override
    public void intercept(OutgoingCall call) {
        if (instances.isWaiting()
                && Thread.currentThread().threadId() == startingThread
                && notWarned.remove(call.deployment())) {
            LOG.warn(
                    "A deployment is called while the application starts. Replicas in this process start when all singletons"
                            + " exist, so only another node can answer before; call it from an ApplicationRunner instead of a"
                            + " constructor or @PostConstruct. deployment={} method={}",
                    call.deployment(),
                    call.method());
        }
        chains().ofCalls.forEach(interceptor -> interceptor.intercept(call));
    }

    @Override
    public void intercept(IncomingRequest request) throws Exception {
        for (RequestInterceptor interceptor : chains().ofRequests) {
            interceptor.intercept(request);
        }
    }
}
