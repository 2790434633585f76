package io.swell.spring.checks;

import io.swell.Swell;
import io.swell.node.NodeMain;
import io.swell.shared.config.DeploymentConfig;
import io.swell.spring.beans.DeploymentBean;
import io.swell.spring.beans.StartRefused;
import io.swell.spring.settings.NodeSettings;
import io.swell.spring.settings.SpringSettings;
import io.swell.spring.settings.SpringSettings.InTransaction;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.util.ClassUtils;

/** Runs the checks of the application's deployment beans while it starts, and logs what they find. */
public record StartChecks(
        ConfigurableListableBeanFactory beans,
        NodeSettings node,
        SpringSettings settings,
        List<DeploymentBean> deployments) {

    private static final Logger LOG = LoggerFactory.getLogger(StartChecks.class);

    /** The node may refuse to start, and the same attempt should name everything else that must change. */
    public void beforeNode(List<Class<?>> calledServices) {
        Set<Class<?>> elsewhere = new LinkedHashSet<>(calledServices);
        for (DeploymentBean bean : deployments) {
            bean.service().ifPresent(elsewhere::remove);
            List<String> obstacles = Stream.of(
                            bean.service().flatMap(SignatureEntities::of),
                            bean.service().flatMap(this::transactionalCallers))
                    .flatMap(Optional::stream)
                    .toList();
            List<String> differences =
                    BeanDifferences.of(bean, beans, settings.propagatesUser().orElse(false));
            BeanAdvice.of(bean.type().getSimpleName(), bean.deployment(), obstacles, differences)
                    .ifPresent(advice -> LOG.warn("{}", advice));
        }
        elsewhere.forEach(service -> transactionalCallers(service).ifPresent(callers -> LOG.warn("{}.", callers)));
    }

    private Optional<String> transactionalCallers(Class<?> service) {
        boolean isChecked = settings.callsInTransactions() != InTransaction.ALLOW
                && ClassUtils.isPresent(
                        "org.springframework.transaction.TransactionDefinition", StartChecks.class.getClassLoader());
        return isChecked ? TransactionalCallers.of(beans, service) : Optional.empty();
    }

    /**
     * Logs the limits of each bean, and checks its dependencies and the node's capacity.
     *
     * @throws StartRefused in strict mode, if a bean is incomplete or finds no capacity
     */
    public void afterSingletons(Swell swell, BrokenBeans broken) {
        Map<String, DeploymentConfig> configs = swell.configuredDeployments().stream()
                .collect(Collectors.toMap(config -> config.id().name(), config -> config));
        NodeCapacity here = NodeCapacity.of(swell.currentSystem().settings().config());
        List<String> problems = new ArrayList<>();
        for (DeploymentBean bean : deployments) {
            DeploymentConfig config = configs.get(bean.deployment());
            if (config != null) {
                LOG.info("{}", DeploymentLimits.of(bean, config));
                if (here.mayHost(config) || node.outsideTest().isPresent()) {
                    checkDependencies(bean, broken, problems);
                }
            }
        }
        checkCapacity(swell, here, problems);
        if (settings.isStrict() && !problems.isEmpty()) {
            throw new StartRefused(String.join("\n", problems));
        }
        broken.started();
    }

    private void checkDependencies(DeploymentBean bean, BrokenBeans broken, List<String> problems) {
        List<String> missing = MissingDependencies.of(bean.template(), beans);
        if (!missing.isEmpty()) {
            String why = String.join("; ", missing);
            broken.isIncomplete(bean, why);
            problems.add("the bean of the deployment " + bean.deployment() + " cannot be created: " + why);
            LOG.error(
                    "A deployment's bean cannot be created, so this node is not ready; add what is missing and restart: {}. deployment={}",
                    why,
                    bean.deployment());
        }
    }

    /** A test's node has capacity for everything, so it is judged by the application's own settings. A cluster may have other nodes. */
    private void checkCapacity(Swell swell, NodeCapacity here, List<String> problems) {
        NodeCapacity judged = node.outsideTest()
                .map(NodeMain::withDefaults)
                .map(NodeCapacity::of)
                .orElse(here);
        boolean isTest = node.outsideTest().isPresent();
        if (judged.hostsReplicas() && (isTest || (judged.isAlone() && !Swell.isPoolProcess()))) {
            List<DeploymentConfig> hosted = swell.configuredDeployments().stream()
                    .filter(config -> config.hosted() && !config.isServer())
                    .toList();
            for (String shortage : judged.shortages(hosted, swell.configuredPools())) {
                String text = (isTest ? "Outside of this test, " : "Not enough capacity: ") + shortage;
                problems.add(text);
                LOG.warn("{}.", text);
            }
        }
    }
}
