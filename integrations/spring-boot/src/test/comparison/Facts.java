package shop;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import org.springframework.boot.autoconfigure.condition.ConditionEvaluationReport;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;
import org.springframework.util.ClassUtils;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestTemplate;

/** Prints what can only be seen from inside the application. */
@Component
class Facts {

    private final ConfigurableApplicationContext context;

    Facts(ConfigurableApplicationContext context) {
        this.context = context;
    }

    static void print(String name, Object value) {
        System.out.println("FACT " + name + " = " + value);
    }

    static List<String> classesOf(Collection<?> objects) {
        return objects.stream().map(each -> each.getClass().getSimpleName()).toList();
    }

    String echo() {
        return "http://127.0.0.1:" + context.getEnvironment().getProperty("local.server.port") + "/echo";
    }

    @EventListener(ApplicationReadyEvent.class)
    void started() throws ReflectiveOperationException {
        ConditionEvaluationReport.get(context.getBeanFactory()).getConditionAndOutcomesBySource().forEach((source, outcomes) -> {
            if (outcomes.isFullMatch()) {
                print("condition " + source, "matches");
            }
        });
        for (String bean : context.getBeanDefinitionNames()) {
            print("bean " + bean, String.valueOf(context.getType(bean)).replaceAll("\\$(\\$|Proxy).*", ""));
        }
        System.getProperties().keySet().forEach(key -> print("system property " + key, "set"));
        jackson("com.fasterxml.jackson.databind.", "Module", "getRegisteredModuleIds");
        jackson("tools.jackson.databind.", "JacksonModule", "registeredModules");
        if (context.getEnvironment().containsProperty("local.server.port")) {
            clients();
        }
    }

    private void jackson(String prefix, String module, String getter) throws ReflectiveOperationException {
        if (!ClassUtils.isPresent(prefix + module, null)) {
            return;
        }
        ServiceLoader.load(Class.forName(prefix + module)).stream().forEach(found -> print("findable module " + found.type().getSimpleName(), prefix));
        Class<?> type = Class.forName(prefix + "ObjectMapper");
        for (String bean : context.getBeanNamesForType(type)) {
            print("modules of " + bean, type.getMethod(getter).invoke(context.getBean(bean)).toString().replaceAll("@\\w+", ""));
        }
    }

    private void clients() throws ReflectiveOperationException {
        call("own RestTemplate", new RestTemplate());
        call("own RestClient", RestClient.builder());
        context.getBeanProvider(RestClient.Builder.class).ifAvailable(builder -> call("Boot's RestClient", builder));
        if (context.containsBean("restTemplateBuilder")) { // its package depends on Boot's version
            Object builder = context.getBean("restTemplateBuilder");
            call("Boot's RestTemplate", (RestTemplate) builder.getClass().getMethod("build").invoke(builder));
        }
    }

    private void call(String name, RestTemplate client) {
        print("converters of " + name, classesOf(client.getMessageConverters()));
        print("request of " + name, client.postForObject(echo(), Shop.ANN, Map.class));
    }

    @SuppressWarnings("removal") // Spring 6 has no other method
    private void call(String name, RestClient.Builder client) {
        print("request of " + name, client.build().post().uri(echo()).body(Shop.ANN).retrieve().body(Map.class));
        client.messageConverters(converters -> print("converters of " + name, classesOf(converters))).build();
    }

    /** Leaves out what depends on timing: collections of garbage, polled probes, and the request that still runs. */
    @EventListener(ContextClosedEvent.class)
    void meters() {
        context.getBeanProvider(MeterRegistry.class).stream().flatMap(registry -> registry.getMeters().stream()).forEach(meter -> {
            String name = meter.getId().getName() + " " + meter.getId().getTags();
            if (!name.matches("jvm\\.gc.*|.*uri=/(actuator|slow).*")) {
                print("meter " + name, meter instanceof Timer timer && name.startsWith("http.") ? timer.count() : "exists");
            }
        });
    }
}
