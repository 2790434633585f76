package io.swell.controller.fleet.routes;

import akka.actor.typed.ActorRef;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.protocol.DirectoryCommand;
import io.swell.shared.protocol.DirectoryCommand.RoutingUpdate;
import io.swell.shared.protocol.MetricsReport;
import io.swell.shared.protocol.Term;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Knows which process has which routes, and makes the updates that are missing. The updates of a process are numbered,
 * and its load reports acknowledge them, so that lost ones are sent again.
 *
 * <p>A <em>change</em> is sent at once to all processes that have the deployment's routes. A complete <em>list</em>,
 * for a process that has not, waits: the bytes under way to one process and to all are limited, and so are the lists of
 * one cycle. A new controller must send every process everything; all at once, that would block load reports.
 */
public final class RoutingBook {

    /** Most bytes of lists under way to all processes. */
    static final int ALL_WINDOWS_BYTES = 32 * 1_024 * 1_024;

    private final Term term;
    private final long patienceMicros;
    private final Map<ProcessId, ProcessRoutes> processes = new HashMap<>();
    private final DeploymentNumbers deployments = new DeploymentNumbers();
    private final Map<DeploymentId, PublishedRoutes> changed = new LinkedHashMap<>();
    private final ArrayDeque<ProcessRoutes> owedLists = new ArrayDeque<>();
    private final ArrayList<RoutedDeployment> encoded = new ArrayList<>();
    private final BitSet known = new BitSet();
    private boolean someResendDue;
    private boolean unfinished;

    /** An update and where it goes. */
    public record Outgoing(ActorRef<DirectoryCommand> directory, RoutingUpdate update) {}

    /**
     * An empty book.
     *
     * @param patienceMicros time after which a small update counts as lost
     */
    public RoutingBook(Term term, long patienceMicros) {
        this.term = term;
        this.patienceMicros = patienceMicros;
    }

    /** Takes in an acknowledgement, which is part of a load report. */
    public void reported(MetricsReport report, ActorRef<DirectoryCommand> directory, long nowMicros) {
        ProcessRoutes process = processes.computeIfAbsent(report.process(), id -> new ProcessRoutes(directory));
        boolean sameTerm = report.routingTerm().equals(term);
        process.holds(sameTerm, report.routingVersion(), report.sequence(), nowMicros, patienceMicros);
        someResendDue |= process.isResendDue();
        queue(process);
    }

    /** A process got its first handle for a deployment, or lost its last. */
    public void interest(ProcessId process, DeploymentId deployment, boolean interested) {
        ProcessRoutes routes = processes.get(process);
        if (routes != null && interested) {
            RoutedDeployment wanted = deployments.of(deployment);
            if (routes.beginInterest(wanted.number())) {
                wanted.interestBegan();
            }
            queue(routes);
        } else if (routes != null) {
            RoutedDeployment unwanted = deployments.of(deployment);
            if (routes.endInterest(unwanted.number())) {
                unwanted.interestEnded();
            }
            deployments.forgetIfIdle(unwanted);
        }
    }

    /** Directories of the processes that have handles for the deployment. */
    public List<ActorRef<DirectoryCommand>> interested(DeploymentId deployment) {
        int number = deployments.of(deployment).number();
        return processes.values().stream()
                .filter(process -> process.interests().get(number))
                .map(ProcessRoutes::directory)
                .toList();
    }

    public void remove(ProcessId process) {
        ProcessRoutes gone = processes.remove(process);
        if (gone != null) {
            owedLists.remove(gone);
            gone.interests().stream().mapToObj(deployments::at).forEach(unwanted -> {
                unwanted.interestEnded();
                deployments.forgetIfIdle(unwanted);
            });
        }
    }

    /** Sets the routes of a deployment. */
    public void publish(PublishedRoutes routes) {
        RoutedDeployment deployment = deployments.of(routes.deployment());
        if (routes.equals(deployment.published())) {
            changed.remove(routes.deployment());
            deployments.forgetIfIdle(deployment);
        } else {
            changed.put(routes.deployment(), routes);
        }
    }

    /**
     * The updates to send now. Their size is limited: {@link #isUnfinished} tells whether more must follow in the next
     * cycle.
     */
    public List<Outgoing> takeUpdates(long nowMicros) {
        UpdateBatch batch = new UpdateBatch(term, nowMicros);
        tellChanges(batch);
        sendAgain(batch);
        tellLists(batch);
        forgetEncodings();
        return batch.outgoing();
    }

    /** Whether the next cycle must send more. */
    public boolean isUnfinished() {
        return unfinished;
    }

    private void tellChanges(UpdateBatch batch) {
        if (changed.isEmpty()) {
            return;
        }
        Map<Integer, List<Piece>> changes = new HashMap<>();
        BitSet numbers = new BitSet();
        changed.forEach((id, routes) -> {
            RoutedDeployment deployment = deployments.of(id);
            if (!deployment.isUnwanted()) {
                changes.put(deployment.number(), Piece.since(deployment.published(), routes));
                numbers.set(deployment.number());
            }
            deployment.publish(routes);
            deployments.forgetIfIdle(deployment);
        });
        changed.clear();
        for (ProcessRoutes process : processes.values()) {
            known.clear();
            known.or(numbers);
            process.retainKnown(known);
            if (!known.isEmpty()) {
                tellChanges(process, changes, batch);
            }
        }
    }

    /** A process with too many bytes under way receives complete lists later instead. */
    private void tellChanges(ProcessRoutes process, Map<Integer, List<Piece>> changes, UpdateBatch batch) {
        PartBuilder builder = new PartBuilder();
        if (batch.hasRoomFor(known.cardinality())) {
            known.stream()
                    .forEach(number -> changes.getOrDefault(number, List.of()).forEach(builder::add));
        }
        if (builder.isEmpty() || !process.mayBeSentChanges(builder.bytes())) {
            process.owe(known);
            queue(process);
        } else {
            batch.send(process, builder);
        }
    }

    private void sendAgain(UpdateBatch batch) {
        if (!someResendDue) {
            return;
        }
        someResendDue = false;
        for (ProcessRoutes process : processes.values()) {
            if (process.isResendDue() && batch.hasRoomForLists()) {
                batch.sendAgain(process);
            }
            someResendDue |= process.isResendDue();
        }
    }

    private void tellLists(UpdateBatch batch) {
        unfinished = someResendDue;
        if (owedLists.isEmpty()) {
            return;
        }
        long underWay = 0;
        for (ProcessRoutes process : processes.values()) {
            underWay += process.bytesUnderWay(batch.nowMicros(), patienceMicros);
        }
        while (!owedLists.isEmpty() && underWay < ALL_WINDOWS_BYTES) {
            if (!batch.hasRoomForLists()) {
                unfinished = true;
                return;
            }
            ProcessRoutes process = owedLists.remove();
            process.setQueued(false);
            underWay += tellLists(process, batch);
            queue(process);
        }
    }

    /** Adds lists that the process must receive, in order of number. A list is never split over two cycles. */
    private int tellLists(ProcessRoutes process, UpdateBatch batch) {
        PartBuilder builder = new PartBuilder();
        int next = process.nextOwed(0);
        while (next >= 0 && builder.bytes() < PartBuilder.MOST_BYTES / 2) {
            encoded(deployments.at(next)).forEach(builder::add);
            process.paid(next);
            next = process.nextOwed(next + 1);
        }
        return builder.isEmpty() ? 0 : batch.send(process, builder);
    }

    private List<Piece> encoded(RoutedDeployment deployment) {
        if (!deployment.isEncoded()) {
            encoded.add(deployment);
        }
        return deployment.complete();
    }

    /** Lists stay encoded while a process waits for any, since all processes need the same ones at the same time. */
    private void forgetEncodings() {
        if (!encoded.isEmpty() && processes.values().stream().noneMatch(ProcessRoutes::isOwedMore)) {
            encoded.forEach(RoutedDeployment::forgetEncoding);
            encoded.clear();
            encoded.trimToSize();
        }
    }

    private void queue(ProcessRoutes process) {
        if (!process.isQueued() && process.isOwedMore() && process.mayBeSentLists()) {
            process.setQueued(true);
            owedLists.add(process);
        }
    }
}
