package com.acme.manual;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.swell.testkit.SwellTestKit;
import org.junit.jupiter.api.Test;

/** Quoted in docs/services/services.md#testing. */
class InventoryTest {

    @Test
    void knowsTheStockOfItsItems() throws Exception {
        Config config = ConfigFactory.parseString("swell.deployments.inventory {}");

        try (SwellTestKit kit = SwellTestKit.start(
                config, node -> node.service("inventory", Inventory.class, replica -> new Warehouse()))) {
            Inventory inventory = kit.client("inventory", Inventory.class);

            assertEquals(12, inventory.stock("tea").available());
            assertThrows(Inventory.UnknownItem.class, () -> inventory.stock("caviar"));
        }
    }
}
