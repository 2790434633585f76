package io.swell.kubernetes;

import akka.actor.ExtendedActorSystem;
import akka.actor.typed.javadsl.Adapter;
import akka.discovery.Lookup;
import akka.discovery.ServiceDiscovery;
import com.fasterxml.jackson.databind.JsonNode;
import com.typesafe.config.Config;
import io.swell.controller.nodes.providers.PlatformHosts;
import io.swell.node.PodDefaults;
import io.swell.node.membership.Ipv6;
import io.swell.node.membership.MissingMembers;
import io.swell.node.remoting.PortExposure;
import io.swell.node.servers.PlatformCpu;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URLEncoder;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import scala.Option;
import scala.concurrent.Future;
import scala.concurrent.duration.FiniteDuration;
import scala.jdk.javaapi.CollectionConverters;
import scala.jdk.javaapi.FutureConverters;

/**
 * Finds the other pods of the cluster for Cluster Bootstrap. Akka Management's own method cannot reach an API server that requires
 * TLS 1.3, and never renews the token of the service account.
 */
public final class PodDiscovery extends ServiceDiscovery {

    private final KubernetesSettings account;
    private final String selector;
    private final String container;
    private final boolean isAdvising;
    private final Executor blocking;
    private @Nullable ApiClient client;

    /** Called by Akka. */
    public PodDiscovery(ExtendedActorSystem system) {
        Config config = system.settings().config().getConfig("akka.discovery.swell-pods");
        this.account = new KubernetesSettings(
                "", Optional.empty(), Optional.empty(), Path.of(config.getString("service-account")));
        this.selector = config.getString("label-selector");
        this.container = config.getString("container");
        this.isAdvising = PodDefaults.isAdvising(system.settings().config());
        this.blocking = system.dispatchers().lookup("akka.actor.default-blocking-io-dispatcher");
        PlatformHosts.get(Adapter.toTyped(system))
                .listWith(() -> CompletableFuture.supplyAsync(() -> mayRun(pods(), isAdvising), blocking));
        PlatformCpu.get(Adapter.toTyped(system))
                .readWith(() -> CpuRequest.of(
                        pods(), system.provider().getDefaultAddress().getHost().orElseThrow(), container));
        MissingMembers.get(Adapter.toTyped(system))
                .examineWith(members -> CompletableFuture.supplyAsync(
                        () -> MissingPods.finding(pods(), members, Instant.now()), blocking));
        PortExposure.get(Adapter.toTyped(system))
                .examineWith(port -> CompletableFuture.supplyAsync(
                        () -> new NetworkPolicies(list("/apis/networking.k8s.io/v1", "networkpolicies"), pods(), port)
                                .opening(),
                        blocking));
    }

    @Override
    public Future<Resolved> lookup(Lookup lookup, FiniteDuration timeout) {
        return FutureConverters.asScala(CompletableFuture.supplyAsync(
                () -> new Resolved(
                        lookup.serviceName(),
                        CollectionConverters.asScala(find()).toList()),
                blocking));
    }

    private List<ResolvedTarget> find() {
        List<ResolvedTarget> targets = new ArrayList<>();
        for (String address : addresses(pods(), container)) {
            try {
                targets.add(new ResolvedTarget(
                        Ipv6.bracketed(address), Option.empty(), Option.apply(InetAddress.getByName(address))));
            } catch (UnknownHostException e) {
                throw new CompletionException(e);
            }
        }
        return targets;
    }

    private JsonNode pods() {
        return list("/api/v1", "pods?labelSelector=" + URLEncoder.encode(selector, StandardCharsets.UTF_8));
    }

    private synchronized JsonNode list(String group, String resource) {
        try {
            if (client == null) {
                client = new ApiClient(account.findServer(System.getenv()), account.serviceAccount());
            }
            return client.get(group + "/namespaces/" + account.findNamespace() + "/" + resource);
        } catch (IOException e) {
            throw new CompletionException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CompletionException(e);
        }
    }

    /**
     * The addresses at which a node may run. A pod that is being deleted may do so for long, if its machine is cut off.
     *
     * @param isAdvising leaves such pods out, so that the others remove them when they are silent, without a majority or an operator. If
     *     they do run, they can change nothing
     */
    static Set<String> mayRun(JsonNode podList, boolean isAdvising) {
        Set<String> addresses = new HashSet<>();
        for (JsonNode pod : podList.path("items")) {
            String address = pod.at("/status/podIP").asText();
            if (!address.isEmpty()
                    && !(isAdvising && isGivenUp(pod))
                    && !Set.of("Failed", "Succeeded")
                            .contains(pod.at("/status/phase").asText())) {
                addresses.add(address);
            }
        }
        return addresses;
    }

    /** When a machine stops reporting, Kubernetes marks its pods as not ready, and leaves the state of their containers as it was. */
    private static boolean isGivenUp(JsonNode pod) {
        JsonNode ready = Pod.condition(pod.path("status"), "Ready");
        JsonNode containers = Pod.condition(pod.path("status"), "ContainersReady");
        return pod.path("metadata").hasNonNull("deletionTimestamp")
                || (ready.path("status").asText().equals("False")
                        && !ready.path("reason").asText().equals("ReadinessGatesNotReady")
                        && containers.path("status").asText().equals("True"));
    }

    /**
     * Leaves out pods that end, or whose container does not run: the others would wait for their answer before they form a cluster. The
     * pods of Jobs often start no node, so they count only if there are no others.
     */
    static List<String> addresses(JsonNode podList, String container) {
        List<String> addresses = new ArrayList<>();
        List<String> ofJobs = new ArrayList<>();
        for (JsonNode pod : podList.path("items")) {
            String address = pod.at("/status/podIP").asText();
            boolean runs = false;
            for (JsonNode status : pod.at("/status/containerStatuses")) {
                runs |= (container.isEmpty() || status.path("name").asText().equals(container))
                        && status.path("state").has("running");
            }
            if (runs && !address.isEmpty() && !pod.path("metadata").hasNonNull("deletionTimestamp")) {
                (Pod.isOfJob(pod) ? ofJobs : addresses).add(address);
            }
        }
        return addresses.isEmpty() ? ofJobs : addresses;
    }
}
