package io.swell.spring.checks;

import io.swell.Swell;
import io.swell.node.NodeMain;
import io.swell.shared.config.DeploymentConfig;
import io.swell.spring.beans.DeploymentBean;
import io.swell.spring.beans.InjectionPoints;
import io.swell.spring.beans.StartRefused;
import io.swell.spring.settings.NodeSettings;
import io.swell.spring.settings.SpringSettings;
import io.swell.spring.settings.SpringSettings.InTransaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.util.ClassUtils;

/** Runs the checks of the application's deployment beans while it starts, and logs what they find. */
public record StartChecks(
        ConfigurableListableBeanFactory beans,
        NodeSettings node,
        SpringSettings settings,
        List<DeploymentBean> deployments) {

    private static final Logger LOG = LoggerFactory.getLogger(StartChecks.class);

    private static final boolean HAS_REACTIVE_TRANSACTIONS = Stream.of(
                    "org.springframework.transaction.TransactionDefinition", "reactor.core.publisher.Mono")
            .allMatch(type -> ClassUtils.isPresent(type, StartChecks.class.getClassLoader()));

    /**
     * Checks what each bean uses, and what work a pool would repeat.
     *
     * @return what keeps the node from starting, in paragraphs
     */
    public List<String> beforeNode() {
        beans.addBeanPostProcessor(new BeanPostProcessor() {
            @Override
            public Object postProcessBeforeInitialization(Object instance, String name) {
                checkInstance(name, ClassUtils.getUserClass(instance));
                return instance;
            }
        });
        List<String> refusals = new ArrayList<>();
        for (DeploymentBean bean : deployments) {
            BeanDifferences differences = differencesOf(bean, bean.type());
            List<String> warnings = new ArrayList<>(differences.warnings());
            bean.service().map(SignatureEntities::detachedResults).ifPresent(warnings::addAll);
            String advice = "Check " + bean.type().getSimpleName() + ": it uses features that may fail in a deployment";
            BeanAdvice.of(advice, bean.deployment(), warnings).ifPresent(text -> LOG.warn("{}", text));
            refusal(bean, bean.type(), differences).ifPresent(refusals::add);
        }
        if (addsCopies() && !settings.allowsWorkInEveryJvm()) {
            RepeatedWork.in(beans).ifPresent(refusals::add);
        }
        return refusals;
    }

    /** The pods of the application's own Kubernetes Deployment were several without Swell too. */
    private boolean addsCopies() {
        return (node.hasPools() || node.isInPool()) && !node.get().hasPath("swell.kubernetes.pods");
    }

    /** A {@code @Bean} method may declare an interface. The class is then checked before Spring starts its schedules and listeners. */
    private void checkInstance(String name, Class<?> type) {
        for (DeploymentBean bean : deployments) {
            if (bean.template().equals(name)
                    && type != bean.type()
                    && bean.type().isAssignableFrom(type)) {
                refusal(bean, type, differencesOf(bean, type)).ifPresent(why -> {
                    throw new StartRefused(why);
                });
            }
        }
    }

    private BeanDifferences differencesOf(DeploymentBean bean, Class<?> type) {
        return new BeanDifferences(bean, type, beans, settings.propagatesUser().orElse(true));
    }

    private Optional<String> refusal(DeploymentBean bean, Class<?> type, BeanDifferences differences) {
        List<String> found = new ArrayList<>(differences.refusals());
        bean.service().ifPresent(service -> {
            List<Class<?>> injected = InjectionPoints.of(bean.template(), beans).stream()
                    .<Class<?>>map(point -> InjectionPoints.typeOf(point).toClass())
                    .toList();
            found.addAll(SignatureEntities.lostChanges(service, type, injected));
            if (settings.callsInTransactions() != InTransaction.ALLOW && HAS_REACTIVE_TRANSACTIONS) {
                found.addAll(ReactiveTransactions.of(beans, service, type));
            }
        });
        return BeanAdvice.of(
                type.getSimpleName() + " would give wrong results as a deployment", bean.deployment(), found);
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
