package io.swell.node.entities;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.node.entities.EntityFindings.Surveyed;
import io.swell.shared.protocol.EntityTypes;
import io.swell.shared.protocol.EntityTypes.Coordinator;
import io.swell.shared.protocol.NodesStatus.NodeStatus;
import io.swell.shared.protocol.NodesStatus.PoolStatus;
import io.swell.shared.protocol.NodesStatus.Timeline;
import io.swell.shared.protocol.NodesStatus.Usage;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class EntityFindingsTest {

    private static final EntityTypes CARTS = started("Cart", "carts");
    private static final EntityTypes PROXY = new EntityTypes(List.of(), List.of("CartProxy"));

    @Test
    void eachMemberOfARoleMustStartEachOfItsTypes() {
        EntityFindings found = EntityFindings.of(
                List.of(
                        member("a", "carts", CARTS),
                        member("b", "carts", started("Order", "carts")),
                        member("c", "web", PROXY)),
                List.of());

        assertThat(found.findings())
                .singleElement()
                .asString()
                .startsWith("sharding of Cart, Order has the role carts, but is not started on a, b.");
    }

    @Test
    void aMemberWhoseTypesAreUnknownIsJudgedByTheRole() {
        assertThat(EntityFindings.of(
                        List.of(member("a", "carts", CARTS), member("b", "carts", started("", "carts"))), List.of()))
                .isEqualTo(EntityFindings.NONE);
    }

    @Test
    void namesOnlyAFewMembers() {
        List<Surveyed> members = IntStream.range(0, 10)
                .mapToObj(i -> member("n" + i, "web", i == 0 ? started("Cart", "") : EntityTypes.NONE))
                .toList();

        assertThat(EntityFindings.of(members, List.of()).findings())
                .singleElement()
                .asString()
                .contains("has no role", "n1, n2, n3 and 6 more.");
    }

    @Test
    void aPoolWithShardsNeedsMinNodes() {
        Surveyed node = member("pooled", "carts", CARTS);

        assertThat(inPool(node, 0, "").findings()).singleElement().asString().contains("set its min-nodes");
        assertThat(inPool(node, 2, "").findings()).isEmpty();
        assertThat(inPool(node, 2, "").notes()).singleElement().asString().contains("min-nodes = 2");
    }

    @Test
    void saysNothingOfAPoolThatRemovesNoEntities() {
        assertThat(List.of(
                        inPool(member("pooled", "replica", PROXY), 0, ""),
                        inPool(member("pooled", "jobs", started("sharded-daemon-process-mail", "jobs")), 0, ""),
                        inPool(new Surveyed("pooled", Set.of("carts", "controller"), CARTS), 0, ""),
                        inPool(member("pooled", "carts", CARTS), 4, ""),
                        inPool(member("pooled", "carts", CARTS), 0, "an HPA")))
                .containsOnly(EntityFindings.NONE);
    }

    /** The pool has at most four nodes, and another node with carts is outside. */
    private static EntityFindings inPool(Surveyed node, int minNodes, String managedBy) {
        List<NodeStatus> nodes = List.of(new NodeStatus("1", node.address(), "open", 0, 0, ""));
        Usage usage = Usage.of(0, 0, 0, Map.of(), 0, 0, 0, 0);
        PoolStatus pool = new PoolStatus(
                "general",
                "command",
                minNodes,
                4,
                1,
                1,
                0,
                0,
                managedBy,
                List.of(),
                nodes,
                usage,
                Timeline.EMPTY,
                Optional.empty(),
                Optional.empty(),
                /* reason= */ "");
        return EntityFindings.of(List.of(member("fixed", "carts", CARTS), node), List.of(pool));
    }

    private static Surveyed member(String address, String role, EntityTypes types) {
        return new Surveyed(address, Set.of(role), types);
    }

    private static EntityTypes started(String type, String role) {
        return new EntityTypes(List.of(new Coordinator(type, role, false)), List.of(type));
    }
}
