package com.example.store;

import akka.routing.FromConfig;
import com.google.inject.AbstractModule;
import play.libs.akka.AkkaGuiceSupport;

/** Creates three pools, whose actors Guice builds. */
public final class StoreModule extends AbstractModule implements AkkaGuiceSupport {

    @Override
    protected void configure() {
        bindActor(Pricer.class, "pricers", FromConfig.getInstance()::props);
        bindActor(Printer.class, "printers", FromConfig.getInstance()::props);
        bindActor(Auditor.class, "auditors", FromConfig.getInstance()::props);
    }
}
