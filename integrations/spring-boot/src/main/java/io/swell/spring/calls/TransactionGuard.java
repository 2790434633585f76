package io.swell.spring.calls;

import io.swell.handle.CallInterceptor;
import io.swell.handle.OutgoingCall;
import io.swell.spring.settings.SpringSettings.InTransaction;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Warns of a call within an open transaction, or refuses it. A transaction is bound to the caller's thread, so no replica can join it. */
final class TransactionGuard implements CallInterceptor {

    private static final Logger LOG = LoggerFactory.getLogger(TransactionGuard.class);

    private final InTransaction rule;
    private final Set<String> warned = ConcurrentHashMap.newKeySet();
    private volatile boolean hasWarnedOfOpenSession;

    TransactionGuard(InTransaction rule) {
        this.rule = rule;
    }

    @Override
    public void intercept(OutgoingCall call) {
        if (rule == InTransaction.ALLOW) {
            return;
        } else if (!TransactionSynchronizationManager.isActualTransactionActive()) {
            warnOfOpenSession(call);
        } else if (TransactionSynchronizationManager.isSynchronizationActive()) {
            // Otherwise the transaction is over, as in a @TransactionalEventListener.
            refuseOrWarn(call);
        }
    }

    private void refuseOrWarn(OutgoingCall call) {
        String target = call.deployment() + (call.method().isEmpty() ? "" : "." + call.method());
        if (rule == InTransaction.REFUSE) {
            throw new IllegalTransactionStateException(describe(target));
        } else if (warned.add(target)) {
            LOG.warn("{}. Set swell.spring.calls-in-transactions to refuse or allow such calls.", describe(target));
        }
    }

    private static String describe(String target) {
        String name = TransactionSynchronizationManager.getCurrentTransactionName();
        return target + " is called within " + (name == null ? "a transaction" : "the transaction of " + name)
                + ", which it cannot join: it does not see the caller's changes, is not rolled back with them, and may wait"
                + " for the caller's locks and connection; call it outside the transaction, or insert a job within it";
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
