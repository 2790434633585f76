package io.swell.spring.calls;

import io.swell.handle.CallInterceptor;
import io.swell.handle.OutgoingCall;
import io.swell.replica.IncomingRequest;
import io.swell.replica.RequestInterceptor;
import io.swell.spring.settings.SpringSettings.InTransaction;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;
import org.springframework.transaction.interceptor.TransactionAttributeSource;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Keeps a method from working outside of its caller's transaction, which is bound to the caller's thread. The caller marks its call, and
 * the replica runs the method with an {@link AbsentTransaction}. So a method that only computes is not affected.
 */
final class TransactionGuard implements CallInterceptor, RequestInterceptor {

    private static final Logger LOG = LoggerFactory.getLogger(TransactionGuard.class);

    /** Its text names the caller's transaction. */
    private static final String KEY = "spring.transaction";

    /** With these, a plain bean leaves its caller's transaction too. */
    private static final Set<Integer> INDEPENDENT =
            Set.of(TransactionDefinition.PROPAGATION_REQUIRES_NEW, TransactionDefinition.PROPAGATION_NOT_SUPPORTED);

    private final InTransaction rule;
    private final AbsentTransaction absent;
    private final Function<String, Optional<Class<?>>> classOfDeployment;
    private final TransactionAttributeSource attributes = new AnnotationTransactionAttributeSource(false);
    private volatile boolean hasWarnedOfOpenSession;

    TransactionGuard(
            InTransaction rule, ListableBeanFactory beans, Function<String, Optional<Class<?>>> classOfDeployment) {
        this.rule = rule;
        this.absent = new AbsentTransaction(beans);
        this.classOfDeployment = classOfDeployment;
    }

    @Override
    public void intercept(OutgoingCall call) {
        if (AbsentTransaction.isOnThisThread()) {
            return; // the call inherits the mark
        }
        call.removeBaggage(KEY);
        if (rule == InTransaction.ALLOW) {
            return;
        } else if (!TransactionSynchronizationManager.isActualTransactionActive()) {
            warnOfOpenSession(call);
        } else if (TransactionSynchronizationManager.isSynchronizationActive()) {
            // Otherwise the transaction is over, as in a @TransactionalEventListener.
            refuseOrMark(call);
        }
    }

    private void refuseOrMark(OutgoingCall call) {
        String name = TransactionSynchronizationManager.getCurrentTransactionName();
        String transaction = name == null ? "a transaction" : "the transaction of " + name;
        if (rule == InTransaction.REFUSE) {
            throw new IllegalTransactionStateException(nameOf(call.deployment(), call.method()) + " is called within "
                    + transaction + ", but swell.spring.calls-in-transactions is refuse; call it outside the"
                    + " transaction, or insert a job within it");
        } else if (hasOwnView()) {
            call.putBaggage(KEY, transaction);
        }
    }

    /** False for a transaction with no changes to hide or roll back, and no snapshot that it has asked for. */
    private static boolean hasOwnView() {
        return !TransactionSynchronizationManager.isCurrentTransactionReadOnly()
                || TransactionSynchronizationManager.getCurrentTransactionIsolationLevel() != null;
    }

    @Override
    public void intercept(IncomingRequest request) throws Exception {
        String transaction = request.baggage().get(KEY);
        if (transaction != null && !isIndependent(request)) {
            String call = nameOf(request.deployment(), request.method()) + " is called within " + transaction;
            request.around(() -> absent.enter(call));
        }
    }

    private boolean isIndependent(IncomingRequest request) {
        String name = request.method().isEmpty() ? "handle" : request.method();
        return classOfDeployment.apply(request.deployment()).stream()
                .flatMap(type -> Stream.of(type.getMethods())
                        .filter(method -> method.getName().equals(name))
                        .map(method -> attributes.getTransactionAttribute(method, type)))
                .filter(Objects::nonNull)
                .anyMatch(attribute -> INDEPENDENT.contains(attribute.getPropagationBehavior()));
    }

    private static String nameOf(String deployment, String method) {
        return deployment + (method.isEmpty() ? "" : "." + method);
    }

    /** Open session in view keeps a connection until the web request ends, so callers can exhaust the pool that replicas need. */
    private void warnOfOpenSession(OutgoingCall call) {
        if (!hasWarnedOfOpenSession
                && TransactionSynchronizationManager.getResourceMap().values().stream()
                        .anyMatch(held -> held.getClass().getSimpleName().equals("EntityManagerHolder"))
                && !TransactionSynchronizationManager.isSynchronizationActive()) {
            hasWarnedOfOpenSession = true;
            LOG.warn(
                    "A deployment is called with an open EntityManager, which may hold a connection that the replica needs, and"
                            + " cannot load the lazy relations of results; set spring.jpa.open-in-view=false. deployment={}",
                    call.deployment());
        }
    }
}
