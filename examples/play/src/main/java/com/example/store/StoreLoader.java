package com.example.store;

import play.ApplicationLoader;
import play.inject.Bindings;
import play.inject.guice.GuiceApplicationBuilder;
import play.inject.guice.GuiceApplicationLoader;

/** Takes the routes from code, since only Play's plugin for sbt compiles a routes file. */
public final class StoreLoader extends GuiceApplicationLoader {

    @Override
    public GuiceApplicationBuilder builder(ApplicationLoader.Context context) {
        return super.builder(context).overrides(Bindings.bind(play.api.routing.Router.class).toProvider(Routes.class));
    }
}
